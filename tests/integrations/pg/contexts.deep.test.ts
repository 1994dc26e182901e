/** Runs the scope tests on the latest pg and on Node.js 24, which implements `AsyncLocalStorage` differently. */
import { testScopes } from './scope-rules.js'

testScopes('pg')

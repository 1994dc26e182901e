/** Runs the scope tests on the latest pg. */
import { testScopes } from './scope-rules.js'

testScopes('pg')

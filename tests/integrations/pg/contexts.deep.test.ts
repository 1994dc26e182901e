/** The rules of scopes on the latest pg and on Node 24, where `AsyncLocalStorage` is another mechanism. */
import { testScopes } from './scope-rules.js'

testScopes('pg')

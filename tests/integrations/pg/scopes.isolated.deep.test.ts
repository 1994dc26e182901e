/** Runs the scope tests on the oldest supported pg. */
import { testScopes } from './scope-rules.js'

testScopes('pg-oldest')

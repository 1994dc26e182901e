/**
 * Runs the scope tests on the oldest supported Node.js and pg. scripts/lib/test-files.mjs selects that Node.js version
 * because the file name contains "scope".
 */
import { testScopes } from './scope-rules.js'

testScopes('pg-oldest')

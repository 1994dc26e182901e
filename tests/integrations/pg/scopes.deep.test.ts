/** The rules of scopes on the oldest Node and the oldest pg. The name of this file keeps it on that Node. */
import { testScopes } from './scope-rules.js'

testScopes('pg-oldest')

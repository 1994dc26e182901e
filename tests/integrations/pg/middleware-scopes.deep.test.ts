/**
 * Runs the middleware tests on the oldest supported Node.js. scripts/lib/test-files.mjs selects that version because
 * the file name contains "scope".
 */
import { describeMiddleware } from './middleware.js'

describeMiddleware()

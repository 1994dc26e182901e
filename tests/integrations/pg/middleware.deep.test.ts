/** Runs the middleware tests on Node.js 24, which implements `AsyncLocalStorage` differently. */
import { describeMiddleware } from './middleware.js'

describeMiddleware()

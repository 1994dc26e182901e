/** The middleware on Node 24, where `AsyncLocalStorage` is another mechanism than before. */
import { describeMiddleware } from './middleware.js'

describeMiddleware()

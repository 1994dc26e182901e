/** The middleware on the oldest Node. The word "scope" in its name keeps this file there. */
import { describeMiddleware } from './middleware.js'

describeMiddleware()

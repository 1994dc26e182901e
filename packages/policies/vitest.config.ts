import { packageConfig } from '../../scripts/lib/vitest-config.mjs'

export default packageConfig('packages/policies')

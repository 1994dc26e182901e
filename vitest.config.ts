import { repositoryConfig } from './scripts/lib/vitest-config.mjs'

export default repositoryConfig()

import { mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { temporaryFolder } from '#kit/servers/redis-server.js'
import { deepSetupHint } from '../../../scripts/lib/deep-setup.mjs'

const DEEP = 'tests/integrations/pg/scopes.isolated.deep.test.ts'

it('a failed deep test names the command that sets it up, until the checkout has the frameworks and a build', () => {
  const checkout = temporaryFolder()
  for (const path of ['packages/core/dist', 'tests/integrations/frameworks/node_modules']) {
    expect(deepSetupHint([DEEP, '-t', 'pg'], checkout)?.split('\n  ')[1]).toBe(`npm run test:deep -- ${DEEP}`)
    mkdirSync(join(checkout, path), { recursive: true })
  }
  expect(deepSetupHint([DEEP], checkout)).toBeUndefined()
})

it('a failed quick test gets no such advice', () => {
  expect(deepSetupHint(['packages/core/src/local/ttl-cache.test.ts', '-t', 'pg'], temporaryFolder())).toBeUndefined()
})

import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { removeDeveloperSettings } from '../../../scripts/lib/environment.mjs'

function remainingOf(names: readonly string[]): string[] {
  const env = Object.fromEntries(names.map((name) => [name, 'set']))
  removeDeveloperSettings(env)
  return Object.keys(env)
}

it("removes variables that lead tests to the developer's data or change the output of child processes", () => {
  const addresses = ['CACHE_URL', 'DATABASE_URL', 'NODES', 'MTAIO_URL', 'PGHOST', 'GIT_DIR']
  const settings = ['PGSSLMODE', 'PGOPTIONS', 'MTAIO_PASSWORD', 'MTAIO_CONFIG', 'REDISCLI_AUTH', 'FORCE_COLOR']
  expect(remainingOf([...addresses, ...settings, 'PATH', 'CI'])).toEqual(['PATH', 'CI'])
})

it('keeps every variable that the testing guide documents', () => {
  const guide = readFileSync(new URL('../../../docs/contributing/tests.md', import.meta.url), 'utf8')
  const documented = [...new Set(guide.match(/MTAIO_\w+/g))]
  expect(documented).toContain('MTAIO_SEED')
  expect(remainingOf(documented)).toEqual(documented)
})

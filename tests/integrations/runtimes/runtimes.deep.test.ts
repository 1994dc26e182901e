/** The built packages in each runtime that they support; npx brings them. Needs `npm run build`. */
import { execFileSync } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { describe, expect, it } from 'vitest'
import { NPX_FOLDER } from '../../../scripts/lib/command-line.mjs'

/** Bun follows the `paths` of tsconfig.json, which lead to the sources instead of the build. */
const WITHOUT_PATHS = ['--tsconfig-override', fileURLToPath(new URL('../../../tsconfig.base.json', import.meta.url))]

describe.each(['node@20', 'node@22', 'node@24', 'node@26', 'bun@1.4.5', 'deno@2.9.6 run -A'])('in %s', (runtime) => {
  it.each(['core', 'distributed'])('the contract of every cache holds for @mtaio/%s', { timeout: 600_000 }, (name) => {
    const script = fileURLToPath(new URL(`${name}.mjs`, import.meta.url))
    const flags = runtime.startsWith('bun') ? WITHOUT_PATHS : []
    const args = ['-y', ...runtime.split(' '), ...flags, script]
    const printed = execFileSync('npx', args, { cwd: NPX_FOLDER, encoding: 'utf8' })
    expect(printed).toMatch(/\d+ promises held$/m)
  })
})

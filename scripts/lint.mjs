/** `npm run lint` runs the same lint and type checks as CI. It installs first in a fresh clone, and needs no build. */
import { prepare } from './lib/run.mjs'
import { DEEP_CHECKS, QUICK_CHECKS } from './lib/static-checks.mjs'

await prepare()
await Promise.all(
  Object.entries({ ...QUICK_CHECKS, ...DEEP_CHECKS }).map(async ([name, check]) => {
    const { ok, output } = await check()
    console.log(ok ? `ok   ${name}` : `FAIL ${name}\n${output.trim()}\n`)
    if (!ok) process.exitCode = 1
  }),
)

/**
 * Runs after tsup in a package's folder, and makes the ES module declarations re-export the CommonJS ones.
 *
 * TypeScript compares private members and unique symbols by where they're declared. With a copy of the declarations for
 * each format, a `TTLCache` from an ES module wouldn't be a `TTLCache` in a CommonJS file. The shared copy is the
 * CommonJS one, because an ES module can import CommonJS under every `module` setting, but not the reverse.
 */
import { existsSync, readdirSync, rmSync, writeFileSync } from 'node:fs'

for (const file of readdirSync('dist').filter((name) => name.endsWith('.d.ts'))) {
  const name = file.slice(0, -'.d.ts'.length)
  const isEntryPoint = existsSync(`dist/${name}.cjs`)
  if (isEntryPoint) writeFileSync(`dist/${file}`, `export * from './${name}.cjs'\n`)
  else rmSync(`dist/${file}`)
}

/** Compares the recorded declarations of a release with today's. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import ts from 'typescript'
import { entryPointsOf, readPackages } from '../../../scripts/lib/packages.mjs'
import { packageOf, type Release } from '../recorded.js'
import { ModuleComparison } from './module-comparison.js'

const root = fileURLToPath(new URL('../../../', import.meta.url))

/** Returns a sentence for each change of the built declarations since a release that breaks a program. */
export function breaksSince({ folder, api }: Release): string[] {
  const pathOf = (name: string): string =>
    join(folder, 'api', `${name.replaceAll('/', '-')}.d.ts`).replaceAll('\\', '/')
  const specifiers = [...Object.keys(api.entryPoints), ...Object.keys(api.namesOnly)]

  const released = new Map<string, string>()
  for (const [specifier, namespace] of Object.entries(api.entryPoints)) {
    const name = packageOf(specifier)
    released.set(pathOf(name), declarationsOf(join(folder, 'api', `${name}.api.md`)))
    released.set(pathOf(specifier), `import { ${namespace} } from './${name}.js'\nexport = ${namespace}`)
  }
  const current = specifiers.map((specifier): [string, string] => [
    pathOf(`today-${specifier}`),
    `export * from '${specifier}'`,
  ])
  const comparison = new ModuleComparison({
    files: new Map([...released, ...current]),
    isReleased: (path) => released.has(path),
    options: compilerOptions(),
  })

  const published = readPackages(root).flatMap(entryPointsOf)
  const breaks = specifiers.flatMap((specifier) => {
    if (!published.includes(specifier)) return [`${specifier} is gone from "exports"`]
    const now = pathOf(`today-${specifier}`)
    if (specifier in api.entryPoints) return comparison.breaks(pathOf(specifier), now, specifier)
    const names = comparison.exportsOf(now)
    return api.namesOnly[specifier].flatMap((name) => (names.has(name) ? [] : `${specifier} no longer exports ${name}`))
  })
  return [...new Set(breaks)]
}

/** The code of a report. Its imports of other packages lead to the files that stand for their released entry points. */
function declarationsOf(report: string): string {
  const [, code] = readFileSync(report, 'utf8').split(/^```\w*$/m)
  return code.replace(/from '(@mtaio\/[^']+)'/g, (_, specifier) => `from './${specifier.replaceAll('/', '-')}.js'`)
}

function compilerOptions(): ts.CompilerOptions {
  const { config } = ts.readConfigFile(join(root, 'tsconfig.json'), ts.sys.readFile)
  const { options } = ts.parseJsonConfigFileContent({ ...config, include: [] }, ts.sys, root)
  const typeRoots = [join(root, 'node_modules/@types')]
  // With exactOptionalPropertyTypes, leaving out `| undefined` would count as a break.
  return { ...options, typeRoots, exactOptionalPropertyTypes: false, paths: {} }
}

/** Bundles the packages' sources once for all snippets of a process. That takes longer than running a snippet does. */
import { createHash } from 'node:crypto'
import { existsSync } from 'node:fs'
import { mkdir, mkdtemp, rename, rm, writeFile } from 'node:fs/promises'
import { createRequire } from 'node:module'
import { basename, join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { type BuildOptions, build, type OutputFile, type Plugin } from 'esbuild'

type Alias = Record<string, string>

/** The libraries that both the packages and the snippets import. They stay outside of all bundles, so that each is loaded once. */
const PEERS = ['@opentelemetry/api', 'express-session', 'prom-client']

/** The esbuild options for an ES module that runs in Node.js. */
export const FOR_NODE = {
  bundle: true,
  platform: 'node',
  target: 'node26',
  format: 'esm',
  // CommonJS packages need `require` when they're bundled into an ES module.
  banner: {
    js: `import { createRequire as createRequireOfSnippet } from 'node:module'
const require = createRequireOfSnippet(import.meta.url)`,
  },
  logLevel: 'silent',
  tsconfigRaw: {},
} satisfies BuildOptions

const plugins = new WeakMap<Alias, Promise<Plugin>>()

/** Returns a plugin that leaves the entry points in `alias` out of a bundle, which then imports their common bundle. */
export function bundledSources(root: string, alias: Alias): Promise<Plugin> {
  const plugin = plugins.get(alias) ?? bundle(root, alias).then(importsFrom)
  plugins.set(alias, plugin)
  return plugin
}

/** Returns specifier → file, for the entry points and the peers. */
async function bundle(root: string, alias: Alias): Promise<Map<string, string>> {
  const specifiers = Object.keys(alias).filter((name) => name.startsWith('@mtaio/'))
  const nameOf = (specifier: string) => specifier.replaceAll('/', '-')
  const cache = join(root, 'node_modules/.cache/mtaio-snippets')
  const { outputFiles } = await build({
    ...FOR_NODE,
    entryPoints: Object.fromEntries(specifiers.map((specifier) => [nameOf(specifier), alias[specifier]!])),
    alias,
    external: PEERS,
    splitting: true,
    outdir: cache,
    outExtension: { '.js': '.mjs' },
    write: false,
  })
  const folder = await keep(outputFiles, cache)
  const { resolve } = createRequire(join(root, 'package.json'))
  return new Map([
    ...specifiers.map((specifier) => [specifier, join(folder, `${nameOf(specifier)}.mjs`)] as const),
    ...PEERS.map((name) => [name, resolve(name)] as const),
  ])
}

/**
 * Writes the files to a folder named after their content hash, and returns its path. Concurrent test files never see a
 * partially written folder.
 */
async function keep(files: readonly OutputFile[], cache: string): Promise<string> {
  const hash = createHash('sha256').update(files.map((file) => file.path + file.hash).join())
  const folder = join(cache, hash.digest('hex').slice(0, 16))
  if (existsSync(folder)) return folder
  await mkdir(cache, { recursive: true })
  const draft = await mkdtemp(`${folder}-`)
  try {
    for (const { path, contents } of files) await writeFile(join(draft, basename(path)), contents)
    await rename(draft, folder)
  } catch (error) {
    await rm(draft, { recursive: true, force: true })
    if (!existsSync(folder)) throw error
  }
  return folder
}

function importsFrom(files: ReadonlyMap<string, string>): Plugin {
  return {
    name: 'bundled-sources',
    setup({ onResolve }) {
      onResolve({ filter: new RegExp(`^(@mtaio/.*|${PEERS.join('|')})$`) }, ({ path, kind }) => {
        const file = files.get(path)
        if (file === undefined) return undefined
        return { path: kind === 'require-call' ? file : pathToFileURL(file).href, external: true }
      })
    },
  }
}

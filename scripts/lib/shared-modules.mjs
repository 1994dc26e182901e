/**
 * The tsup options that make a package's entry points share modules, even in CommonJS. By default, tsup gives each
 * CommonJS entry point its own copy of every class and all state.
 */
import { readFile, writeFile } from 'node:fs/promises'

/** How Rollup exports a name that comes from another file. */
const GETTER =
  /^Object\.defineProperty\(exports, "([\w$]+)", \{\s+enumerable: true,\s+get: function \(\) \{ return (\S+); \}\s+\}\);$/gm

/**
 * Turns these getters into assignments, because `jest.spyOn` and `mock.method` cannot replace a getter. An assignment copies the
 * value once, so the CommonJS files must not require each other in a circle.
 *
 * @type {NonNullable<import('tsup').Options['plugins']>[number]}
 */
const replaceableExports = {
  name: 'replaceable-exports',
  // `renderChunk` would be too early: tsup calls it before Rollup runs.
  async buildEnd({ writtenFiles }) {
    for (const { name } of writtenFiles.filter((file) => file.name.endsWith('.cjs'))) {
      const code = await readFile(name, 'utf8')
      await writeFile(name, code.replace(GETTER, 'exports.$1 = $2;'))
    }
  },
}

/** @type {import('tsup').Options} */
export const SHARED_MODULES = {
  splitting: true,
  // With this option Rollup converts the chunks to CommonJS. Without it Sucrase does, which also rewrites class fields and `?.`.
  treeshake: true,
  plugins: [replaceableExports],
}

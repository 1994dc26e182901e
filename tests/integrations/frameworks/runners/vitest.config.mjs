export default {
  test: {
    include: ['*.vitest.mjs'],
    globals: true,
    // The packages are links into the workspace. Vitest would not transform them in a user's node_modules either.
    server: { deps: { external: [/\/dist\//, /\.cjs$/] } },
    execArgv: ['--import', new URL('find-jsdom.mjs', import.meta.url).href],
    // This timeout catches hanging tests, and is generous enough for slow machines.
    testTimeout: 60_000,
    hookTimeout: 60_000,
  },
}

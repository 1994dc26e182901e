module.exports = {
  testMatch: ['**/*.jest.cjs'],
  // The packages are links into the workspace. Jest would not transform them in a user's node_modules either.
  transform: {},
  // This timeout catches hanging tests, and is generous enough for slow machines.
  testTimeout: 60_000,
}

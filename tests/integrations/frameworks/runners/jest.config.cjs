module.exports = {
  testMatch: ['**/*.jest.cjs'],
  // The packages are links into the workspace. Jest would not transform them in a user's node_modules either.
  transform: {},
  // For tests that hang, not for slow machines.
  testTimeout: 60_000,
}

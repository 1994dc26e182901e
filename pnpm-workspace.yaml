packages:
  - packages/*
  - benchmarks
  - simulation
  - examples
  - docs
onlyBuiltDependencies:
  - esbuild
ignoredBuiltDependencies:
  - es5-ext
  - msgpackr-extract
# The root manifest is also read by npm, which does not know `workspace:`. See scripts/git-install/build.mjs.
overrides:
  "mtaio>@mtaio/core": workspace:*
  "mtaio>@mtaio/decorators": workspace:*
  "mtaio>@mtaio/distributed": workspace:*
  "mtaio>@mtaio/exceptions": workspace:*
  "mtaio>@mtaio/policies": workspace:*
  # pnpm installs optional peers of the workspace's own packages. The one test that needs this one installs it.
  "@mtaio/distributed>better-sqlite3": "-"

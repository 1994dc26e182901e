packages:
  - packages/*
  - benchmarks
  - simulation
  - examples
  - docs
  - tests/features
  - scripts/typescript-7
# Another version of pnpm must not fetch the one that package.json pins, which fails behind a mirror without signatures.
pmOnFail: ignore
allowBuilds:
  es5-ext: false
  esbuild: true
  msgpackr-extract: false
# The root manifest is also read by npm, which does not know `workspace:`. See scripts/git-install/build.mjs.
overrides:
  "mtaio>@mtaio/core": workspace:*
  "mtaio>@mtaio/decorators": workspace:*
  "mtaio>@mtaio/distributed": workspace:*
  "mtaio>@mtaio/exceptions": workspace:*
  "mtaio>@mtaio/policies": workspace:*
  # This version of the driver depends on its own linter by mistake.
  "mysql2@3.0.0>eslint-config-prettier": "-"

#!/usr/bin/env node
/**
 * The root package's `mtaio` command. It delegates to the CLI in `@mtaio/distributed`, whether installed or in a
 * checkout.
 */
import { createRequire } from 'node:module'
import { pathToFileURL } from 'node:url'

const fromDist = createRequire(new URL('../../dist/', import.meta.url))
const manifest = pathToFileURL(fromDist.resolve('@mtaio/distributed/package.json'))
await import(new URL('bin/mtaio.mjs', manifest).href)

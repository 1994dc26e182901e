/** Earlier releases can be built from the history and run. */
import { execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { TTLCache } from '@mtaio/core'
import { describe, expect, it, onTestFinished } from 'vitest'
import { oldBuild, requireCommit } from './old-build.js'

// These releases had different version numbers in their manifests.
describe.each([
  ['0.1', '0.0.0'],
  ['0.2', '1.0.0'],
] as const)('release %s, built from the git history', (version, inManifest) => {
  it('exports its own classes, shared among its packages, and rejects an unknown entry point', async () => {
    const { core, load } = await oldBuild(version)
    expect(core.TTLCache).not.toBe(TTLCache)
    expect(core.CacheKeyError).toBe((await load('@mtaio/exceptions')).CacheKeyError)
    await expect(load('@mtaio/core/absent')).rejects.toThrow('has no entry point')
  })

  it("caches a function's result on its own embedded server", async () => {
    const { distributed, decorators } = await oldBuild(version)
    const node = new distributed.CacheNode({ port: 0 })
    await node.start()
    onTestFinished(() => node.stop())
    const cache = new distributed.DistributedCache({ nodes: [node.address], operationTimeout: 30 })
    onTestFinished(() => cache[Symbol.asyncDispose]())

    let calls = 0
    const count = decorators.withCache(cache, { namespace: 'count' })(async () => ++calls)
    expect([await count(), await count()]).toEqual([1, 1])
  })

  it('includes a CLI that prints its version', async () => {
    const { command } = await oldBuild(version)
    expect(execFileSync(process.execPath, [command, '--version'], { encoding: 'utf8' })).toBe(`${inManifest}\n`)
  })
})

describe('requireCommit in a shallow clone', () => {
  function shallowClone() {
    const folder = mkdtempSync(join(tmpdir(), 'mtaio-shallow-'))
    onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
    const git = (...args: string[]) => execFileSync('git', args, { cwd: folder, encoding: 'utf8' }).trim()
    const author = ['-c', 'user.name=test', '-c', 'user.email=test@example.org', '-c', 'commit.gpgsign=false']
    git('init', '--quiet', 'origin')
    for (const message of ['first', 'second']) git('-C', 'origin', ...author, 'commit', '--allow-empty', '-m', message)
    git('clone', '--quiet', '--depth=1', pathToFileURL(join(folder, 'origin')).href, 'clone')
    return { git, clone: join(folder, 'clone'), first: git('-C', 'origin', 'rev-parse', 'HEAD~') }
  }

  it('fetches the history if the commit is missing', async () => {
    const { git, clone, first } = shallowClone()
    await requireCommit(first, clone)
    expect(git('-C', 'clone', 'log', '--format=%s')).toBe('second\nfirst')
  })

  it("tells the user to use a full clone if the commit can't be fetched", async () => {
    const { git, clone, first } = shallowClone()
    git('-C', 'clone', 'remote', 'remove', 'origin')
    await expect(requireCommit(first, clone)).rejects.toThrow('run them in a full clone')
  })
})

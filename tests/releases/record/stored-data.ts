/** Runs a release to write every case to an SQLite file, and to its embedded servers, whose keys are then copied. */
import { deepStrictEqual } from 'node:assert'
import { copyFileSync, readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import type { OldBuild } from '../old-build.js'
import type { RecordedData, RecordedFile, StoredKey } from '../recorded.js'
import { MAX_SERVERS, RECORDED_AT, rawClient, withCacheOf } from '../stored/case.js'
import { CASES } from '../stored/cases.js'
import { sha256Of } from '../stored/checksum.js'
import { EXPECTED_DUMP, readDump, writeDump } from '../stored/dump-case.js'
import { FILE_CASES, FILE_NAME, readFromFile, writeToFile } from '../stored/file-cases.js'
import { replay } from '../stored/replay.js'

export async function recordStoredData(release: OldBuild, folder: string): Promise<RecordedData> {
  const cases: RecordedData['cases'] = {}
  const dump = await inThePast(async () => {
    for (const [name, each] of Object.entries(CASES)) {
      cases[name] = await withNodes(release, async (ports) => {
        await withCacheOf(each, ports, release.load, (cache) => each.write(cache, release.load))
        return (await Promise.all(ports.map(keysOn))).flat()
      })
    }
    return writeDump(release.core)
  })

  // Later versions must read the expected values, so first check that the release itself reads them at the current
  // time.
  for (const [name, each] of Object.entries(CASES)) {
    const read = await withNodes(release, (ports) => replay(each, cases[name], ports, release.load))
    deepStrictEqual({ [name]: read }, { [name]: each.expected })
  }
  deepStrictEqual(readDump(release.core, dump), EXPECTED_DUMP)
  return { cases, dump, file: await recordFile(release, join(folder, FILE_NAME)) }
}

async function recordFile({ load }: OldBuild, path: string): Promise<RecordedFile> {
  await inThePast(async () => {
    for (const name of FILE_CASES) await writeToFile(name, path, load)
  })
  const copy = `${path}.copy`
  copyFileSync(path, copy)
  for (const name of FILE_CASES) {
    deepStrictEqual({ [name]: await readFromFile(name, copy, load) }, { [name]: CASES[name].expected })
  }
  rmSync(copy)
  return { cases: FILE_CASES, sha256: sha256Of(readFileSync(path)) }
}

/** Runs `work` while the wall clocks of this process count from `RECORDED_AT`. */
async function inThePast<R>(work: () => Promise<R>): Promise<R> {
  const { now } = Date
  const offset = now() - RECORDED_AT
  Date.now = () => now() - offset
  Object.defineProperty(performance, 'timeOrigin', { value: performance.timeOrigin - offset, configurable: true })
  try {
    return await work()
  } finally {
    Date.now = now
    Reflect.deleteProperty(performance, 'timeOrigin')
  }
}

async function withNodes<R>({ distributed }: OldBuild, use: (ports: number[]) => Promise<R>): Promise<R> {
  const nodes = Array.from({ length: MAX_SERVERS }, () => new distributed.CacheNode({ port: 0 }))
  try {
    for (const node of nodes) await node.start()
    return await use(nodes.map(({ port }) => port))
  } finally {
    for (const node of nodes) await node.stop()
  }
}

async function keysOn(port: number, server: number): Promise<StoredKey[]> {
  const client = rawClient(port)
  try {
    const names: string[] = []
    for await (const batch of client.scanStream()) names.push(...batch)
    const keys: StoredKey[] = []
    for (const key of new Set(names.sort())) {
      const [value, ttl] = [await client.getBuffer(key), await client.pttl(key)]
      // It has expired since the scan.
      if (value === null) continue
      keys.push({ server, key, base64: value.toString('base64'), ...(ttl > 0 && { ttl }) })
    }
    return keys
  } finally {
    client.disconnect()
  }
}

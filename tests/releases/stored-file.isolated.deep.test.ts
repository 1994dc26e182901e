/** Checks that the current public API reads the SQLite file of every recorded release. */
import { copyFileSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { tempPath } from '#kit/clients/cache-files.js'
import { readReleases } from './recorded.js'
import { expectedFrom } from './stored/case.js'
import { CASES } from './stored/cases.js'
import { sha256Of } from './stored/checksum.js'
import { FILE_NAME, readFromFile } from './stored/file-cases.js'

const files = readReleases().flatMap(({ version, folder, stored: { file } }) =>
  file === undefined ? [] : { version, path: join(folder, FILE_NAME), ...file },
)

describe.each(files)('the SQLite file written by release $version', ({ version, path, cases, sha256 }) => {
  it('matches its recorded checksum', () => expect(sha256Of(readFileSync(path))).toBe(sha256))

  it.each(cases)('is read correctly by the current build: %s', async (name) => {
    const copy = tempPath()
    copyFileSync(path, copy)
    const read = await readFromFile(name, copy, (specifier) => import(specifier))
    expect(read).toStrictEqual(expectedFrom(version, CASES[name]))
  })
})

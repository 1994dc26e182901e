/** The line that `npm run pack` prints installs the packages, although no registry has them. */
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { pnpm } from '../../../scripts/lib/run.mjs'
import {
  expectCommandToRun,
  expectEveryEntryPoint,
  expectProgramToRun,
  root,
  run,
  runInShell,
  temporaryFolder,
} from './application.js'

const folder = mkdtempSync(join(tmpdir(), 'mtaio-tarballs-'))
afterAll(() => rmSync(folder, { recursive: true, force: true }))

let installLine: string
beforeAll(async () => {
  writeFileSync(join(folder, 'package.json'), JSON.stringify({ name: 'application', private: true }))
  const printed = await run(root, 'npm', 'run', 'pack', '--', join(folder, "Ada's vendor folder"))
  installLine = printed.split('\n').at(-1)!
})

it.each(['npm install', `npx -y ${pnpm} add`])('the packed tarballs install and run with %s', async (install) => {
  expect(installLine).toMatch(/^npm install /)
  const project = temporaryFolder()
  cpSync(folder, project, { recursive: true })
  await runInShell(project, installLine.replace('npm install', install))
  // A path outside the project would fail on another machine.
  const { dependencies } = JSON.parse(readFileSync(join(project, 'package.json'), 'utf8'))
  expect(dependencies['@mtaio/core']).toMatch(/^file:Ada's vendor folder/)
  await expectProgramToRun(project, '@mtaio')
  await expectEveryEntryPoint(project, '@mtaio')
  await expectCommandToRun(project)
})

/** The line that `npm run pack` prints installs the packages, although no registry has them. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { pnpm } from '../../../scripts/lib/run.mjs'
import {
  emptyProject,
  expectCommandToRun,
  expectEveryEntryPoint,
  expectProgramToRun,
  root,
  run,
  runInShell,
} from './application.js'

const folder = mkdtempSync(join(tmpdir(), 'mtaio-tarballs-'))
afterAll(() => rmSync(folder, { recursive: true, force: true }))

let installLine: string
beforeAll(async () => {
  const printed = await run(root, 'npm', 'run', 'pack', '--', join(folder, "Ada's vendor folder"))
  installLine = printed.split('\n').at(-1)!
})

it.each(['npm install', `npx -y ${pnpm} add`])('the packed tarballs install and run with %s', async (install) => {
  expect(installLine).toMatch(/^npm install /)
  const project = emptyProject()
  await runInShell(project, installLine.replace('npm install', install))
  await expectProgramToRun(project, '@mtaio')
  await expectEveryEntryPoint(project, '@mtaio')
  await expectCommandToRun(project)
})

/** The lines that `npm run pack` prints install the packages, although no registry has them. */
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { pnpm } from '../../../scripts/lib/run.mjs'
import { blockWith } from '../docs/printed.js'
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

const INSTALLERS = ['npm install', `npx -y ${pnpm} add`]

let installLine: string
let coreLine: string
beforeAll(async () => {
  writeFileSync(join(folder, 'package.json'), JSON.stringify({ name: 'application', private: true }))
  const printed = await run(root, 'npm', 'run', 'pack', '--', join(folder, "Ada's vendor folder"))
  installLine = printed.split('\n').at(-1)!
  coreLine = /^Only @mtaio\/core.*\n(.*)/m.exec(printed)![1]!
})

it.each(INSTALLERS)('the packed tarballs install and run with %s', async (install) => {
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
  for (const name of readdirSync(join(root, 'packages'))) {
    const readme = readFileSync(join(project, 'node_modules/@mtaio', name, 'README.md'), 'utf8')
    expect(readme.match(/\]\([\w./-]+\.(md|svg|ts)\b/g), `links to missing files in ${name}`).toBeNull()
  }
})

it.each(INSTALLERS)("the core-only command is enough for the README's in-memory example with %s", async (install) => {
  const project = temporaryFolder()
  cpSync(folder, project, { recursive: true })
  await runInShell(project, coreLine.replace('npm install', install))
  expect(readdirSync(join(project, 'node_modules/@mtaio'))).toEqual(['core', 'exceptions', 'policies'])
  writeFileSync(join(project, 'example.mjs'), blockWith('../README.md', 'getPrice'))
  expect(await run(project, process.execPath, 'example.mjs')).toBe('12\n12')
})

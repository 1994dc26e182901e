import { join } from 'node:path'
import { expect, it } from 'vitest'
import { installInstructions } from '../../../scripts/lib/install-instructions.mjs'
import { emptyProject, root, temporaryFolder } from '../packaging/application.js'

const TARBALLS = { all: ['a.tgz', 'b.tgz'], core: ['a.tgz'] }

/** Returns the last command without its quotes, which differ between systems. */
const commandFor = (folder: string): string =>
  installInstructions(folder, TARBALLS).split('\n').at(-1)!.replace(/['"]/g, '')

it.each([
  ['vendor', 'npm install ./vendor/a.tgz ./vendor/b.tgz'],
  ['vendor/mtaio', 'npm install ./vendor/mtaio/a.tgz ./vendor/mtaio/b.tgz'],
  ['.', 'npm install ./a.tgz ./b.tgz'],
])('prints paths relative to the project for tarballs in its folder %s', (folder, command) => {
  const project = emptyProject()
  expect(commandFor(join(project, folder))).toBe(command)
  expect(installInstructions(join(project, folder), TARBALLS)).toContain(`Run one of these in ${project},`)
})

it.each([
  ['the checkout', () => join(root, 'tarballs')],
  ['a folder outside any project', temporaryFolder],
])('prints absolute paths, which work from any project, for tarballs in %s', (_name, folderOf) => {
  const folder = folderOf()
  expect(commandFor(folder)).toBe(`npm install ${join(folder, 'a.tgz')} ${join(folder, 'b.tgz')}`)
})

it('also prints a command that installs only core', () => {
  expect(installInstructions(emptyProject(), TARBALLS)).toMatch(/^Only @mtaio\/core.*\nnpm install "?\.\/a\.tgz"?$/m)
})

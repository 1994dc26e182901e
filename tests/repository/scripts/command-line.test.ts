/** The scripts start npm on Windows without its batch files. These tests lay out such an installation on any system. */
import { execFileSync } from 'node:child_process'
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { commandLine } from '../../../scripts/lib/command-line.mjs'
import { temporaryFolder } from '../packaging/application.js'

const BIN = { npm: 'bin/npm-cli.js', npx: 'bin/npx-cli.js' }

/** Returns a folder with an npm whose commands print their name and their arguments. */
function folderWithNpm(): string {
  const folder = temporaryFolder()
  const npm = join(folder, 'node_modules/npm')
  mkdirSync(join(npm, 'bin'), { recursive: true })
  writeFileSync(join(npm, 'package.json'), JSON.stringify({ bin: BIN }))
  for (const [name, path] of Object.entries(BIN)) {
    writeFileSync(join(npm, path), `console.log(JSON.stringify(['${name}', ...process.argv.slice(2)]))`)
  }
  return folder
}

const npmIn = (folder: string): string => join(folder, 'node_modules/npm', BIN.npm)

function npmFoundFrom(folderOfNode: string, env: NodeJS.ProcessEnv): string {
  const [, [script]] = commandLine('npm', [], { platform: 'win32', execPath: join(folderOfNode, 'node.exe'), env })
  return script
}

it.each(['npm', 'npx'])('commandLine passes arguments to %s unchanged on Windows', (name) => {
  const args = ['C:\\R&D\\My Projects\\', '%PATH%', '"quoted"', '']
  const env = { npm_execpath: npmIn(folderWithNpm()) }
  const line = commandLine(name, args, { platform: 'win32', execPath: process.execPath, env })
  expect(JSON.parse(execFileSync(...line, { encoding: 'utf8' }))).toEqual([name, ...args])
})

it('commandLine on Windows prefers the running npm, then the one next to Node.js, then the PATH', () => {
  const [running, beside, PATH] = [folderWithNpm(), folderWithNpm(), folderWithNpm()]
  const empty = temporaryFolder()
  expect(npmFoundFrom(beside, { npm_execpath: npmIn(running), PATH })).toBe(npmIn(running))
  expect(npmFoundFrom(beside, { npm_execpath: join(empty, 'bin/pnpm.cjs'), PATH })).toBe(npmIn(beside))
  expect(npmFoundFrom(empty, { PATH })).toBe(npmIn(PATH))
  expect(() => npmFoundFrom(empty, { PATH: empty })).toThrow('Install Node with npm')
})

it('commandLine runs a workspace tool with the current Node.js binary', () => {
  const [program, args] = commandLine('biome', ['--version'])
  expect(program).toBe(process.execPath)
  expect(execFileSync(program, args, { encoding: 'utf8' })).toMatch(/^Version: /)
})

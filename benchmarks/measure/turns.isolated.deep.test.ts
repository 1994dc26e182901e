import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { expect, it, onTestFinished, vi } from 'vitest'
import { measureByTurns } from './turns.js'

it('measureByTurns keeps the other results if a worker exits at startup, while idle, or mid-turn', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'mtaio-turns-'))
  const script = join(folder, 'worker.mjs')
  const { exitCode } = process
  onTestFinished(() => {
    rmSync(folder, { recursive: true })
    process.exitCode = exitCode
  })
  vi.spyOn(process.stderr, 'write').mockReturnValue(true)
  writeFileSync(
    script,
    `const job = JSON.parse(process.argv[2])
    if (job === 'at once') process.exit(1)
    let turns = 0
    process.on('message', () => {
      if (job === 'in its turn') process.exit(1)
      if (++turns === 3) process.send({ job, turns }, () => process.exit())
      else process.send('ready', () => job === 'waiting' && process.exit(1))
    })
    process.send('ready')`,
  )
  const results = await measureByTurns(pathToFileURL(script), ['a', 'at once', 'waiting', 'in its turn', 'b'])
  expect(results).toEqual([{ job: 'a', turns: 3 }, undefined, undefined, undefined, { job: 'b', turns: 3 }])
})

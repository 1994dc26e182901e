/** Runs the CLI as users do, in real processes built from the bundled sources. */
import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtemp, open, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { text } from 'node:stream/consumers'
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest'
import { buildCommand } from '#kit/clients/build-command.js'
import { plain, RespClient } from '#kit/clients/resp-client.js'

let folder: string
let command: string
const running = new Set<ChildProcess>()

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'mtaio-cli-'))
  command = await buildCommand(folder)
})
afterEach(() => {
  for (const child of running) child.kill('SIGKILL')
  running.clear()
})
afterAll(() => rm(folder, { recursive: true, force: true }))

function start(words: readonly string[], env: Record<string, string> = {}): ChildProcess {
  const child = spawn(process.execPath, [command, ...words], { env: { ...process.env, ...env } })
  running.add(child)
  return child
}

/** Runs the command until it exits. */
async function run(
  words: readonly string[],
  input: string | Buffer = '',
): Promise<{ code: number; output: string; errors: string }> {
  const child = start(words)
  let [output, errors] = ['', '']
  child.stdout!.on('data', (chunk) => (output += chunk))
  child.stderr!.on('data', (chunk) => (errors += chunk))
  child.stdin!.end(input)
  const [code] = await once(child, 'close')
  return { code, output, errors }
}

async function startNode(words: readonly string[] = [], env = {}): Promise<{ child: ChildProcess; port: number }> {
  const child = start(['node', '--port', '0', ...words], env)
  const [line] = await once(createInterface({ input: child.stdout! }), 'line')
  expect(line).toMatch(/^mtaio node listening on 127\.0\.0\.1:\d+$/)
  return { child, port: Number(/\d+$/.exec(line)![0]) }
}

async function ask(port: number, ...commands: string[][]): Promise<unknown[]> {
  const client = await RespClient.open(port)
  const replies = await client.pipeline(commands)
  await client.close()
  return replies.map(plain)
}

describe('mtaio node', () => {
  it.each(['SIGINT', 'SIGTERM'] as const)('runs until %s, and exits with 0', async (signal) => {
    const { child, port } = await startNode(['--max-size', '2', '--policy', 'fifo', '--max-memory', '1m'])
    expect(await ask(port, ['MSET', 'a', '1', 'b', '1', 'c', '1'], ['EXISTS', 'a', 'b', 'c'])).toEqual(['OK', 2])
    child.kill(signal)
    expect(await once(child, 'exit')).toEqual([0, null])
  })

  it('takes the password from the environment', async () => {
    const { port } = await startNode([], { MTAIO_PASSWORD: 'sesame' })
    expect(await ask(port, ['PING'], ['AUTH', 'sesame'])).toEqual([{ error: 'NOAUTH Authentication required.' }, 'OK'])
    const top = start(['top', '--nodes', `127.0.0.1:${port}`, '--once', '--interval', '0.1'], {
      MTAIO_PASSWORD: 'sesame',
    })
    expect(await once(top, 'exit')).toEqual([0, null])
  })

  it('exits without printing an error when its stdout pipe is closed', async () => {
    const { port } = await startNode()
    for (const words of [['--help'], ['top', '--nodes', `127.0.0.1:${port}`, '--interval', '0.1']]) {
      const child = start(words)
      child.stdout!.destroy()
      let errors = ''
      child.stderr!.on('data', (chunk) => (errors += chunk))
      await once(child, 'close')
      expect(errors).toBe('')
    }
  })
})

it("exits with 1 if its output can't be written to a file", async () => {
  await using readOnly = await open(command, 'r')
  const child = spawn(process.execPath, [command, '--help'], { stdio: ['ignore', readOnly.fd, 'pipe'] })
  const [errors, [code]] = await Promise.all([text(child.stderr!), once(child, 'close')])
  expect([code, errors]).toEqual([1, expect.stringMatching(/^mtaio: cannot write the output: /)])
})

it('exits with 1 if only part of its output fits into a file', async () => {
  const script = 'ulimit -f 1 && exec "$0" "$1" --help > "$2"'
  const child = spawn('sh', ['-c', script, process.execPath, command, join(folder, 'help.txt')])
  const [errors, [code]] = await Promise.all([text(child.stderr), once(child, 'close')])
  expect([code, errors]).toEqual([1, expect.stringMatching(/^mtaio: cannot write the output: EFBIG/)])
})

describe('mtaio simulate', () => {
  const trace = 'a\nb\na\nc\na\nb\r\n\n'

  it("prints each policy's hit rate and the optimal hit rate", async () => {
    const { output } = await run(['simulate', '-', '--policies', 'lru,fifo', '--sizes', '2,100%'], trace)
    expect(output).toBe(`stdin: 6 requests for 3 keys; at most 50.00 % can hit
read as one key per line

hit rate, %  2 entries  100% = 3 entries
lru              33.33             50.00
fifo             16.67             50.00
optimum          50.00             50.00
`)
  })

  it("reports the line number of a row that it can't parse", async () => {
    const { code, errors } = await run(['simulate', '-', '--key-column', '2'], 'a,b\na\n')
    expect([code, errors]).toEqual([
      1,
      "mtaio: stdin, line 2: 'a' has no column 2: remove the line, or check --delimiter\n",
    ])
  })

  it('accepts size units, --size-of-entries, and mixed-case policy names, and writes an SVG chart', async () => {
    const chart = join(folder, 'chart.svg')
    const options = [
      '--size-of-entries',
      '3',
      '--sizes',
      '3,64mb',
      '--policies',
      'LRU,s3Fifo,lru,optimum',
      '--svg',
      chart,
    ]
    const { output } = await run(
      ['simulate', '-', ...options],
      'time,url,bytes\n1,/a,100\n2,/b,100\n3,/a,100\n4,/b,100\n',
    )
    expect(output).toBe(`stdin: 4 requests for 2 keys of 200 bytes in total; at most 50.00 % can hit
read as comma-separated columns, key in column 2 ('url'), size in column 3 ('bytes')
skipped: titles and headers (1)

hit rate, %  3 bytes  64 MB
lru             0.00  50.00
s3-fifo         0.00  50.00
optimum         0.00  50.00

the optimum is an estimate because entry sizes vary: the true optimum may be higher
warning: --sizes 3 is less than the average entry (100 bytes); with a size column, sizes count bytes
`)
    expect(await readFile(chart, 'utf8')).toContain('lru: 0.00 % at 3 bytes, 50.00 % at 64 MB.')
  })
})

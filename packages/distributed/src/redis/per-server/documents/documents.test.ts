/** Clients update a shared JSON document using compare-and-swap. */
import { expect, it } from 'vitest'
import { interceptCommands, rejectCommands } from '#kit/simulated/commands.js'
import { inScenario, ONE_SERVER } from '#kit/simulated/scenario.js'
import type { SimulatedClient } from '#kit/simulated/virtual-time.js'
import { changeDocument, contentOf } from './documents.js'

const KEY = 'mtaio#//document'

function append(client: SimulatedClient, item: string) {
  return changeDocument(client.set.all[0], KEY, (list = []) => ({ content: [...(list as string[]), item], ttl: 0 }))
}

it('concurrent changes are all applied, even on a full server', () =>
  inScenario(ONE_SERVER, async ({ node, client }) => {
    node.refusal = 'OOM'
    const errors = await Promise.all(['a', 'b', 'c'].map((item) => append(client, item)))
    expect(errors).toEqual([undefined, undefined, undefined])
    expect((contentOf(node.engine.peek(KEY)) as string[]).sort()).toEqual(['a', 'b', 'c'])
  }))

it('a corrupt document counts as missing', () =>
  inScenario(ONE_SERVER, async ({ node, client }) => {
    node.engine.execute(['SET', KEY, 'not a document, but long enough for one'])
    await append(client, 'a')
    expect(contentOf(node.engine.peek(KEY))).toEqual(['a'])
  }))

it.each([/^GET .*document/, /^EVALSHA/])('a change returns the error and writes nothing if %s fails', (step) =>
  inScenario(ONE_SERVER, async ({ node, client }) => {
    rejectCommands(node, step, 'NOPERM no permission', { times: 1 })
    expect(await append(client, 'a')).toMatchObject({ code: 'NOPERM' })
    expect(node.engine.peek(KEY)).toBeUndefined()
  }),
)

it('a change gives up after 20 conflicts', () =>
  inScenario(ONE_SERVER, async ({ node, client }) => {
    await append(client, 'a')
    const outdatedReads = interceptCommands(node, /^GET .*document/, () => null)
    expect(await append(client, 'b')).toMatchObject({ code: 'CATCHING_UP' })
    expect(outdatedReads.count).toBe(20)
  }))

it('a change that returns no document succeeds without writing', () =>
  inScenario(ONE_SERVER, async ({ node, client }) => {
    expect(await changeDocument(client.set.all[0], KEY, () => undefined)).toBeUndefined()
    expect(node.engine.peek(KEY)).toBeUndefined()
  }))

/**
 * The embedded server can't run Lua, so it maps the SHA-1 digests of known scripts to TypeScript ports. Tests compare
 * each port with the Lua script on a real server.
 */

import { FOREVER } from '@mtaio/core/engine'
import { APPLY, INCREMENT, type VersionedScript } from '../redis/format/scripts.js'
import { FIND_LONGER } from '../redis/format/size-script.js'
import { INCREMENT_FORMAT_1, SET_IF_NEWER, SET_IF_NEWEST } from '../redis/legacy/format-1-scripts.js'
import { apply, applyOfRelease1_0, applyOfRelease1_2, applyOfRelease1_17 } from './apply-script.js'
import * as format1 from './format-1-scripts.js'
import { increment } from './increment-script.js'
import type { NativeScript } from './native-script.js'

/**
 * Ports the rate-limit-redis script that counts a hit. `windowAt` is the index of the argument with the window length
 * in ms.
 */
function hit(windowAt: number, mayRestart: boolean): NativeScript {
  return (request, keys, node) => {
    const { store, out, now } = node
    const slot = node.find(request, 3)
    const window = request.integer(3 + keys + windowAt)
    const isOpen = slot >= 0 && store.expiryOf(slot) < FOREVER
    const hits = isOpen ? Number(Buffer.from(store.valueOf(slot)).toString('latin1')) + 1 : 1
    if (Number.isNaN(window + hits)) return out.error('ERR value is not an integer or out of range')
    const restarts = !isOpen || (mayRestart && request.text(3 + keys) === '1')
    const expiresAt = restarts ? now + window : store.expiryOf(slot)
    const value = Buffer.from(String(hits))
    if (!node.write(request, 3, value, expiresAt)) return
    out.array(2)
    out.integer(hits)
    out.integer(expiresAt - now)
  }
}

/** Ports the rate-limit-redis script that returns the hit count and the time left in the window. */
const hitsOf: NativeScript = (request, _keys, node) => {
  const slot = node.find(request, 3)
  node.out.array(2)
  node.replyValue(slot)
  const left = slot < 0 ? -2 : node.store.expiryOf(slot) - node.now
  node.out.integer(left === FOREVER ? -1 : left)
}

const findLonger: NativeScript = (request, keys, node) => {
  const limit = request.integer(3 + keys)
  const longer: number[] = []
  for (let i = 0; i < keys; i++) {
    const slot = node.find(request, 3 + i)
    if (slot >= 0 && node.store.valueLength(slot) > limit) longer.push(i)
  }
  node.out.array(longer.length)
  for (const position of longer) node.out.integer(position)
}

function underAllDigests({ sha1, released }: VersionedScript, twin: NativeScript): [string, NativeScript][] {
  return [sha1, ...released].map((digest) => [digest, twin])
}

export const SCRIPTS: ReadonlyMap<string, NativeScript> = new Map<string, NativeScript>([
  // Older digests map to the current implementation. If an older script behaves differently, override its digest in a
  // later row.
  ...underAllDigests(APPLY, apply),
  ...underAllDigests(INCREMENT, increment),
  ['c66829fdfd9708c81b7d606e3f77f47a569db4b7', applyOfRelease1_17],
  ['a10fb06ebac07f1355bba61a6f5aafe9d550b134', applyOfRelease1_17],
  ['5a34210b8292f12e8e407a8dcf629e0b8f3c42a6', applyOfRelease1_2],
  ['9095b263c66c935ce3b025dba0bd65ec6366855f', applyOfRelease1_2],
  ['699d537e71b6e0b691f0f1b69705233c6e922ffb', applyOfRelease1_0],
  [FIND_LONGER.sha1, findLonger],
  [SET_IF_NEWER.sha1, format1.setIfNewer],
  [SET_IF_NEWEST.sha1, format1.setIfNewest],
  [INCREMENT_FORMAT_1.sha1, format1.increment],
  // The increment scripts of rate-limit-redis 4.0 to 4.2.2, 4.2.3 to 5, and 6, followed by the read script that they
  // all share.
  ['3f424a504987d231baa2e19159bb5def8ad32f87', hit(1, true)],
  ['81dbecea94d2d10514719b20ed51faf711529d9d', hit(1, true)],
  ['895b92e1712734e1b464999be23953485475357b', hit(0, false)],
  ['6aeb97ed6086dcdeafdc6fda3999a0d0e38ec96a', hitsOf],
])

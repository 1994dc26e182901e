/**
 * The right to load a key for all clients: a record that only one of them can store, on the first replica that can be reached. It
 * only saves loads, so it has no copies.
 */
import type { KeySpace } from '../format/keys.js'
import { NO_VERSION } from '../format/version.js'
import { deletionOf, removalOf } from '../replicas/removal.js'
import type { Call, ReplicaSet } from '../replicas/replica-set.js'
import { preferUp, type Replica } from '../server/replica.js'

/** Returns what gives the lease back, or `undefined` while another client has it. @param ttl - ms */
export async function takeLease(
  set: ReplicaSet,
  space: KeySpace,
  name: string,
  ttl: number,
  call: Call,
): Promise<(() => Promise<void>) | undefined> {
  const key = space.leaseOf(name)
  const version = set.time.nextVersion()
  const asked = new Set<Replica>()
  const release = async (): Promise<void> => {
    // The lease of another client stays.
    const remove = () => removalOf(set, key, version, NO_VERSION)
    await Promise.all([...asked].filter(({ isUp }) => isUp).map((replica) => replica.store(remove)))
  }
  try {
    const outcome = await set.firstAnswer(preferUp(set.routeOf(name).all), call, async (replica) => {
      asked.add(replica)
      // The release of this client's last lease may be among them.
      replica.flushWrites()
      const write = { ...deletionOf(set, key, version, NO_VERSION), ttl: Math.ceil(ttl) }
      // A copy of this command that arrived after the release would hold the lease for its whole time.
      const options = { deadline: call.deadline, once: true }
      const applied = await replica.untilDown((onSlow) =>
        set.formats.current.apply(replica, [write], { ...options, onSlow }),
      )
      return applied.error ?? applied.outcomes[0]!
    })
    return outcome.kind === 'done' ? release : undefined
  } catch (error) {
    void release()
    throw error
  }
}

/** Deliberate bugs in the protocol. The checkers must find each of them. */
import { CacheTimeoutError } from '@mtaio/exceptions'
import { isTombstone } from '../../packages/distributed/src/redis/format/envelope.js'
import { Action } from '../../packages/distributed/src/redis/format/plan.js'
import { makeVersion, timeOf, writerOf } from '../../packages/distributed/src/redis/format/version.js'
import type { Write } from '../../packages/distributed/src/redis/server/format.js'
import type { Settings, SimulatedClient } from './deployments/client.js'
import type { SimulatedNode } from './deployments/node.js'

export interface Mutation {
  readonly name: string
  /** What is wrong or missing. */
  readonly says: string
  /** Where it is looked for, if few scenarios show it. */
  readonly scenario?: string
  readonly node?: (node: SimulatedNode) => void
  readonly client?: (client: SimulatedClient) => void
  readonly settings?: Settings
}

/** Changes the records that a client sends. */
const onStore =
  (change: (write: Write) => Write) =>
  ({ set }: SimulatedClient): void => {
    const format = set.formats.current
    const apply = format.apply.bind(format)
    const changed = (write: Write): Write => (write.action === Action.store ? change(write) : write)
    format.apply = (node, writes, options) => apply(node, writes.map(changed), options)
  }

const NEWEST = makeVersion(2 ** 47 - 1, 0, 0)

export const MUTATIONS: readonly Mutation[] = [
  {
    name: 'store every record',
    says: 'a node does not compare versions',
    client: onStore((write) => ({ ...write, expected: NEWEST })),
  },
  {
    name: 'acknowledge early',
    says: 'a write completes with the first replica',
    settings: { writeQuorum: 1 },
  },
  {
    name: 'forget deletions',
    says: 'a tombstone is gone after a millisecond',
    client: onStore((write) => (isTombstone(write.envelope) ? { ...write, ttl: 1 } : write)),
  },
  {
    name: 'trust an empty replica',
    says: 'a read asks no other replica where one has nothing',
    client: ({ set }) => {
      const readersOf = set.routing.readersOf.bind(set.routing)
      set.routing.readersOf = (...args) => readersOf(...args).slice(0, set.deps.quorums.read)
    },
  },
  {
    name: "trust this machine's date",
    says: "clients go by their own dates, not by the nodes'",
    client: ({ set }) => {
      set.time.measured = () => undefined
      Object.defineProperty(set.time, 'isKnown', { value: true })
      set.time.observe = () => undefined
    },
  },
  {
    name: 'repeat versions',
    says: 'two writes of one millisecond have one version',
    client: ({ set: { time } }) => {
      const next = time.nextVersion.bind(time)
      time.nextVersion = () => {
        const version = next()
        return makeVersion(timeOf(version), 0, writerOf(version))
      }
    },
  },
  {
    name: 'store every loaded value',
    says: 'a loaded value replaces what was written since the load began',
    client: onStore((write) => ({ ...write, expected: write.expected && NEWEST })),
  },
  {
    name: 'ignore invalidations',
    says: 'markers are not compared with what is read',
    client: ({ set }) => {
      set.formats.current.rulingKeys = () => []
      set.formats.current.stampingKeys = () => []
    },
  },
  {
    name: 'trust a lost marker',
    says: 'a record is valid unless a marker says otherwise',
    client: ({ set }) => {
      set.formats.current.stampingKeys = () => []
    },
  },
  {
    name: 'trust a restarted node',
    says: 'a node that has restarted from a snapshot is believed',
    scenario: 'two copies, nodes restart from snapshots',
    node: (node) => {
      node.intercept = (command, execute) => (command[0] === 'INFO' ? 'server_name:mtaio' : execute(command))
    },
  },
  {
    name: 'store loads with late tags',
    says: 'a loaded value goes past any invalidation',
    client: onStore((write) => ({ ...write, fence: undefined })),
  },
  {
    name: 'read before hints',
    says: 'a node that is back is read before it has received what it missed',
    scenario: 'defaults, one node fails',
    client: ({ set }) => {
      for (const replica of set.all) {
        const { missedWrites } = replica
        replica.refusalOf = () => undefined
        replica.canRead = () => replica.isUp
        const deliver = missedWrites.deliver.bind(missedWrites)
        missedWrites.deliver = () => void set.deps.clock.setTimer(deliver, 3000)
      }
    },
  },
  {
    name: 'forget what nodes missed',
    says: 'there are no hints',
    scenario: 'defaults, one node fails',
    client: ({ set }) => {
      for (const { missedWrites } of set.all) missedWrites.add = () => undefined
    },
  },
  {
    name: 'take silence for success',
    says: 'a replica that does not answer in time counts as one that has stored',
    scenario: 'one server',
    client: ({ set }) => {
      for (const replica of set.all) {
        const write = replica.write.bind(replica)
        replica.write = (handler) => {
          const onWriteError = handler.onWriteError.bind(handler)
          handler.onWriteError = (from, error, mayHaveRun) => {
            if (error instanceof CacheTimeoutError) handler.onOutcome(from, { kind: 'done' })
            else onWriteError(from, error, mayHaveRun)
          }
          write(handler)
        }
      }
    },
  },
  {
    name: 'wait for ever',
    says: 'a call may take a minute longer than its timeout',
    client: ({ set }) => {
      const { transport } = set.deps
      const send = transport.send
      transport.send = (node, command, options, handler) =>
        send(node, command, { ...options, deadline: options.deadline + 240_000 }, handler)
    },
  },
]

/** @throws Error that names those that there are */
export function mutationNamed(name: string): Mutation {
  const found = MUTATIONS.find((mutation) => mutation.name === name)
  if (found !== undefined) return found
  throw new Error(`there is no mutation '${name}': ${MUTATIONS.map((each) => each.name).join(', ')}`)
}

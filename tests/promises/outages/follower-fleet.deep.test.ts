/** Compares the cost of 10 and 100 followers on one shared cache. */
import { expect, it } from 'vitest'
import { withFollowers } from '#kit/simulated/followers.js'

/** With ten times as many followers, a cost may grow by at most this factor. */
const MAX_GROWTH = 1.25
/** Less than the default `maxLag`, after which every follower polls. */
const SECONDS = 4

function costOf(size: number, servers: number, database: string) {
  return withFollowers({ servers }, async (fleet) => {
    await fleet.start(size)
    let commands = 0
    for (const node of fleet.testbed.nodes) {
      node.intercept = (command, execute) => {
        commands++
        return execute(command)
      }
    }
    fleet.polls.length = 0
    if (database === 'stalled') fleet.stall()
    await fleet.testbed.sleep(SECONDS * 1000)
    return { polls: fleet.polls.length, commandsPerProcess: commands / size }
  })
}

it.each([
  ['healthy', 1],
  ['stalled', 1],
  ['healthy', 3],
  ['stalled', 3],
])(
  "total polls and commands per process don't grow with the fleet (%s database, %i cache servers)",
  async (database, servers) => {
    const few = await costOf(10, servers, database)
    const many = await costOf(100, servers, database)
    expect(many.polls).toBeLessThan(MAX_GROWTH * few.polls)
    expect(many.commandsPerProcess).toBeLessThan(MAX_GROWTH * few.commandsPerProcess)
  },
  120_000,
)

import { expect, it } from 'vitest'
import { recordCommands } from '#kit/simulated/commands.js'
import { inVirtualTime, type Testbed } from '#kit/simulated/virtual-time.js'
import { EPOCH } from '../../../../../../simulation/src/deployments/client.js'
import { checkSharedOptions } from '../../../shared-cache/options.js'
import { createRootDependencies, SharedCacheImpl } from '../../../shared-cache/shared-cache-impl.js'
import { chooseSlotStrategy } from '../../slot-strategies/choose-strategy.js'
import { textOf } from '../../transport/protocol/reply.js'
import { RedisServers } from '../redis-servers.js'
import { HitReporter, MIN_READS, REPORT_INTERVAL } from './reporter.js'
import { ReportingStore } from './reporting-store.js'
import { decodeReports, reportsKeyOf } from './reports.js'

/** Simulated clients have a custom clock, which turns reporting off, so this rebuilds one on a `ReportingStore`. */
function openReportingCache(testbed: Testbed, nearCache: boolean) {
  const { set, process } = testbed.client('reporting')
  const options = checkSharedOptions({ nearCache, clock: process.clock })
  const servers = new RedisServers(set.deps, chooseSlotStrategy)
  const store: ReportingStore = new ReportingStore(servers, new HitReporter(servers, () => [root.reporter.counts]))
  const root = createRootDependencies({ kind: 'DistributedCache', store, options })
  return new SharedCacheImpl(root)
}

it.each([
  { source: 'the server', nearCache: false, serverReads: MIN_READS + 1 },
  { source: 'its near cache', nearCache: true, serverReads: 1 },
])('a client reports the hits that it gets from $source', ({ nearCache, serverReads }) =>
  inVirtualTime({ servers: 1 }, async (testbed) => {
    const node = testbed.nodes[0]!
    await testbed.client('writer').cache.set('key', 'value')
    const cache = openReportingCache(testbed, nearCache)
    await cache.start()
    const reads = recordCommands(node, /^MGET.* mtaio:key/)
    for (let i = 0; i < MIN_READS; i++) await cache.get('key')
    await testbed.sleep(2 * REPORT_INTERVAL)
    await cache.get('key')
    await testbed.sleep(100)
    await cache.close()

    const stored = textOf(node.engine.execute(['GET', reportsKeyOf('mtaio')]))
    expect(decodeReports(stored, EPOCH + testbed.time.now)).toMatchObject([{ hits: MIN_READS, misses: 0 }])
    expect(reads).toHaveLength(serverReads)
  }),
)

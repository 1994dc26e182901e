// A Worker with Redis: one cache per request, one in a Durable Object, and one that requests share by mistake.
import { DistributedCache } from '@mtaio/distributed'

async function use(cache) {
  await cache.set('user', { name: 'Ada' })
  const loaded = await cache.getOrSet('page', async () => 'loaded', { tags: ['pages'] })
  return Response.json([await cache.get('user'), loaded, await cache.increment('requests')])
}

export class Room {
  constructor(_state, env) {
    this.cache = new DistributedCache({ nodes: env.REDIS })
  }

  fetch() {
    return use(this.cache)
  }
}

let shared

export default {
  async fetch(request, env, context) {
    const [, route, name] = new URL(request.url).pathname.split('/')
    if (route === 'room') return env.ROOM.get(env.ROOM.idFromName('one')).fetch(request)
    if (route === 'shared') {
      shared ??= new DistributedCache({ nodes: env.REDIS })
      const args = name === 'getOrSet' ? ['key', () => 'loaded'] : ['key']
      const answer = name ? shared[name](...args).then(Response.json) : use(shared)
      return answer.catch((error) => Response.json(error.code))
    }
    const cache = new DistributedCache({ nodes: env.REDIS })
    if (route === 'own') return use(cache).finally(() => cache.close())
    const load = async () => {
      const text = await (await fetch(`${env.SOURCE}/${name}`)).text()
      return cache.getOrSet(`part:${text}`, () => text)
    }
    try {
      const waitUntil = (refresh) => context.waitUntil(refresh)
      const options = { ttl: '1ms', staleWhileRevalidate: '1h', waitUntil }
      return Response.json(await cache.namespace('pages').getOrSet(name, load, options))
    } finally {
      context.waitUntil(cache.close())
    }
  },
}

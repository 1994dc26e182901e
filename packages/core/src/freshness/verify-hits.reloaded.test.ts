import { TTLCache, verifyHits } from '@mtaio/core'
import { expect, it, onTestFinished, vi } from 'vitest'

it('names mutation as a possible cause when a caller has changed a cached object', async () => {
  const emitWarning = vi.spyOn(process, 'emitWarning').mockImplementation(() => undefined)
  onTestFinished(() => emitWarning.mockRestore())
  const cache = new TTLCache<{ viewer?: string }>()
  onTestFinished(verifyHits(cache, { share: 1 }))
  const getPost = () => cache.getOrSet('post', async (): Promise<{ viewer?: string }> => ({}))

  const post = await getPost()
  post.viewer = 'Ada'
  await getPost()
  await expect.poll(() => emitWarning.mock.calls[0]?.[0]).toMatch(/'post' is stale.*a caller mutated it/)
})

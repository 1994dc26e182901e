/** Evaluates the `tags` option, which is an array or a callback, and the `resultTags` option. */
import { tagsOf } from '@mtaio/core/engine'
import type { CallOptions } from '../types.js'

type TagsOption = CallOptions['tags'] | readonly string[]

export function tagsFor(tags: TagsOption, self: unknown, args: unknown[]): readonly string[] | undefined {
  return typeof tags === 'function' ? tags.apply(self, args) : tags
}

/**
 * Returns the tags that `resultTags` gives a result. Even an uncached result needs them, for its parent entries and for
 * the callers that share its load.
 *
 * @param isCached - If it's `false`, errors are ignored, because `when` or `unless` may exist to guard the callback.
 */
export async function resultTagsOf(
  options: Pick<CallOptions, 'resultTags'>,
  self: unknown,
  result: unknown,
  isCached: boolean,
): Promise<string[]> {
  try {
    return result === undefined ? [] : tagsOf(await options.resultTags!.call(self, result), 'tags from resultTags')
  } catch (error) {
    if (isCached) throw error
    return []
  }
}

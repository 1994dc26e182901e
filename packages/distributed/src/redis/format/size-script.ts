/**
 * A read-only script that finds the large records in a page of scanned keys. It's optional: clients still work if a
 * server rejects it.
 */
import type { Script } from './scripts.js'

/** Returns the zero-based indexes of the keys whose values exceed `ARGV[1]` bytes. */
export const FIND_LONGER: Script = {
  text: `local longer = {}
for i = 1, #KEYS do
  local tail = redis.call('GETRANGE', KEYS[i], ARGV[1], ARGV[1])
  if tail and #tail > 0 then longer[#longer + 1] = i - 1 end
end
return longer
`,
  sha1: '342df1da8e8d94135c27fef87d4c87995a93de01',
}

/** The script by which a walk finds the large records of a page. It only reads, and a client does without it if a server refuses it. */
import type { Script } from './scripts.js'

/** Returns the positions, from 0, of the keys whose values have more than `ARGV[1]` bytes. */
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

/** Adapts a package's README for `node_modules`, where the manual and the other files that it links to don't exist. */
import { posix } from 'node:path'

/** Matches code, which must stay as it is, or else a link or image with a relative target. */
const CODE_OR_LINK = /^```[\s\S]*?^```$|`[^`\n]*`|!?\[((?:`[^`\n]*`|[^[\]`])+)\]\((?![a-z]+:|#)([^)\s]+)\)/gm

const NOTE =
  "Paths in parentheses refer to mtaio's repository. To read the manual in a browser, run `npm run docs -- dev` in a clone."

/**
 * Replaces each link to another file with its text and that file's path in the repository.
 *
 * @param {string} markdown
 * @param {string} folder the package's path in the repository, such as `packages/core`
 * @returns {string}
 */
export function installedReadme(markdown, folder) {
  const unlinked = markdown.replace(CODE_OR_LINK, (match, text, target) =>
    target === undefined ? match : `${text} (\`${posix.join(folder, target)}\`)`,
  )
  return unlinked.replace(/^# .*\n/m, (title) => `${title}\n> ${NOTE}\n`)
}

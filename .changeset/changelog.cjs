/** How `changeset version` writes a changelog: for users, so without commit hashes and without lines about the other packages. */

/**
 * @param {{ summary: string }} changeset
 * @returns {Promise<string>} an item of a list
 */
exports.getReleaseLine = async ({ summary }) => `- ${summary.replace(/\n(?=.)/g, '\n  ')}`

/** @returns {Promise<string>} */
exports.getDependencyReleaseLine = async () => ''

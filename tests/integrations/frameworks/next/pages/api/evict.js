/** Removes all pages, as a full cache would. */
export default async function handler(_request, response) {
  await globalThis.testedCache.namespace('next').clear()
  response.send('done')
}

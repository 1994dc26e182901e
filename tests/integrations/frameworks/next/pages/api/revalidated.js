/** Responds once the revalidations that this server has begun have finished. */
export default async function handler(_request, response) {
  await globalThis.revalidations
  response.send('done')
}

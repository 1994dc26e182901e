import { revalidatePath, revalidateTag } from 'next/cache'

export function GET(request) {
  const { tag, path, profile, witness } = Object.fromEntries(new URL(request.url).searchParams)
  if (path) revalidatePath(path)
  else for (const each of tag.split(',')) revalidateTag(each, profile ?? { expire: 0 })
  if (witness !== undefined) revalidatePath('/witness')
  return new Response('done')
}

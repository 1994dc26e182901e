import { revalidateTag } from 'next/cache'

export const runtime = 'edge'

export function GET() {
  revalidateTag('edge', { expire: 0 })
  return new Response('done')
}

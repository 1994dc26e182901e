import { cacheTag } from 'next/cache'

export const dynamic = 'force-dynamic'

async function random() {
  'use cache: remote'
  cacheTag('remote')
  return crypto.randomUUID()
}

export default async function Page() {
  return <p>{await random()}</p>
}

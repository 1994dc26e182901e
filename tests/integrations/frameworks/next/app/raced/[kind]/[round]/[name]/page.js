import { cacheTag } from 'next/cache'

/** Rendered on the first request, then cached. The pages of one round share their data. */
export const generateStaticParams = () => []

async function fetched(round) {
  const response = await fetch(`${process.env.SOURCE}/version?${round}`, {
    cache: 'force-cache',
    next: { tags: [round] },
  })
  return response.text()
}

async function used(round) {
  'use cache'
  cacheTag(round)
  return (await fetch(`${process.env.SOURCE}/version?${round}`, { cache: 'no-store' })).text()
}

export default async function Page({ params }) {
  const { kind, round } = await params
  return <p>{await (kind === 'fetch' ? fetched : used)(round)}</p>
}

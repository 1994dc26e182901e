import { unstable_cache } from 'next/cache'

export const dynamicParams = false
const NAMES = ['kept', 'tag', 'stale', 'path', 'restart', 'unread', 'untagged', 'emptied']
const IN_TROUBLE = ['away-tag', 'away-path', 'full-tag', 'full-path']
export const generateStaticParams = () => [...NAMES, ...IN_TROUBLE].map((name) => ({ name }))

export default async function Page({ params }) {
  const { name } = await params
  if (name !== 'untagged') await unstable_cache(async () => name, [name], { tags: [`built-${name}`] })()
  return <p>{`${process.env.PHASE} ${crypto.randomUUID()}`}</p>
}

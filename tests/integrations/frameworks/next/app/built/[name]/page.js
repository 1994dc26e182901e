import { unstable_cache } from 'next/cache'

export const dynamicParams = false
export const generateStaticParams = () =>
  ['kept', 'tag', 'stale', 'path', 'restart', 'away-tag', 'away-path', 'full-tag', 'full-path', 'unread'].map(
    (name) => ({ name }),
  )

export default async function Page({ params }) {
  const { name } = await params
  await unstable_cache(async () => name, [name], { tags: [`built-${name}`] })()
  return <p>{`${process.env.PHASE} ${crypto.randomUUID()}`}</p>
}

import { unstable_cache } from 'next/cache'

/** Rendered on the first request, then cached for an hour. */
export const revalidate = 3600

const tagged = unstable_cache(async () => 'tagged', ['tagged'], { tags: ['isr'] })

export default async function Page() {
  return <p title={await tagged()}>{crypto.randomUUID()}</p>
}

export const dynamic = 'force-dynamic'

export default async function Page() {
  const response = await fetch(process.env.SOURCE, {
    next: { revalidate: false, tags: ['fetched'] },
    cache: 'force-cache',
  })
  return <p>{await response.text()}</p>
}

export const runtime = 'edge'

export default async function Page() {
  const response = await fetch(process.env.SOURCE, { next: { tags: ['edge'] }, cache: 'force-cache' })
  return <p>{await response.text()}</p>
}

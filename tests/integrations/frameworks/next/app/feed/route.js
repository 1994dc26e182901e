export const dynamic = 'force-static'

export function GET() {
  return new Response(`${process.env.PHASE} ${crypto.randomUUID()}`, { headers: { 'x-feed': 'yes' } })
}

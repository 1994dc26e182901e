export const getStaticPaths = async () => ({ paths: ['/built-old/kept', '/built-old/renewed'], fallback: true })
export const getStaticProps = async () => ({ props: { id: `${process.env.PHASE} ${crypto.randomUUID()}` } })

export default function Page({ id = 'fallback' }) {
  return <p>{id}</p>
}

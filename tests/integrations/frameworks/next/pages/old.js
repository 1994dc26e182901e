export const getStaticProps = async () => ({ props: { id: crypto.randomUUID() }, revalidate: 3600 })

export default function Page({ id }) {
  return <p>{id}</p>
}

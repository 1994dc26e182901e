export async function getStaticProps() {
  // The test holds this response back, to change Redis in the middle of a render.
  if (process.env.PHASE === 'server') await fetch(process.env.SOURCE)
  return { props: { id: `${process.env.PHASE} ${crypto.randomUUID()}` }, revalidate: 1 }
}

export default function Page({ id }) {
  return <p>{id}</p>
}

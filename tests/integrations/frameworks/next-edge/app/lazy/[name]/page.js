/** Rendered on the first request, then cached. Both applications have this route, like two builds of one application. */
export const generateStaticParams = () => []

export default function Page() {
  return <p>{`next-edge ${crypto.randomUUID()}`}</p>
}

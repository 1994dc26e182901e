/** Rendered when it is first asked for, then kept. Both applications have this route, as two builds of one would. */
export const generateStaticParams = () => []

export default function Page() {
  return <p>{`next-edge ${crypto.randomUUID()}`}</p>
}

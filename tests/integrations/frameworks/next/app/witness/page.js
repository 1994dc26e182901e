/** Shows the tests when a revalidation has arrived. */
export default function Page() {
  return <p>{crypto.randomUUID()}</p>
}

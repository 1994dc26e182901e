/** Finds the fastest of the libraries that a call of mtaio is compared with. */

/** The speed of mtaio relative to each peer, by the peer's name. */
export type Ratios = Readonly<Record<string, number>>

/** Turns speeds relative to any baseline into those of mtaio relative to each peer. Other settings of mtaio are no peers. */
export function ratiosOf(speeds: Readonly<Record<string, { readonly ratio: number } | undefined>>): Ratios {
  const ratios = Object.entries(speeds).flatMap(([name, speed]) =>
    speed === undefined || name.startsWith('mtaio') ? [] : [[name, speeds.mtaio!.ratio / speed.ratio]],
  )
  return Object.fromEntries(ratios)
}

/**
 * Returns a table cell with the ratio to the fastest peer under each load, followed by the names of those peers.
 *
 * @param peers - those that count; the cell is a dash unless all of them were measured. @defaultValue all that were measured
 */
export function besideFastest(loads: readonly Ratios[], peers: readonly string[] = Object.keys(loads[0])): string {
  if (!loads.every((ratios) => peers.every((peer) => peer in ratios))) return '–'
  const fastest = loads.map((ratios) => peers.reduce((best, peer) => (ratios[peer] < ratios[best] ? peer : best)))
  const figures = fastest.map((peer, index) => loads[index][peer].toFixed(2))
  return `${figures.join(' / ')} × ${[...new Set(fastest)].join(' / ')}`
}

/** Draws a time-series line chart with labeled axes. */
import { element } from './element.js'

export interface Point {
  /** Epoch ms. */
  readonly at: number
  readonly value: number
}

export interface LineChart {
  readonly title: string
  /** Oldest first. */
  readonly points: readonly Point[]
  /** The right end of the time axis, epoch ms. */
  readonly now: number
  /** Points more than this many milliseconds apart aren't connected, so that an outage appears as a gap. */
  readonly maxGap: number
}

const SVG = 'http://www.w3.org/2000/svg'
/** The plot is a square of this size, stretched to fit. */
const SIZE = 100
const GRID = `M0 0H${SIZE}M0 ${SIZE / 2}H${SIZE}M0 0V${SIZE}H${SIZE}`
const MIN_TIME_SPAN_MS = 10_000
const NUMBER = new Intl.NumberFormat('en-US', { notation: 'compact', maximumSignificantDigits: 3 })
const TIME = new Intl.DateTimeFormat('en-GB', { timeStyle: 'medium' })

export function lineChart({ title, points, now, maxGap }: LineChart): HTMLElement {
  const start = Math.min(points[0]?.at ?? now, now - MIN_TIME_SPAN_MS)
  const highest = Math.max(0, ...points.map(({ value }) => value))
  const top = roundUp(highest || 1)
  const steps = points.map(({ at, value }, index) => {
    const position = `${(SIZE * (at - start)) / (now - start)} ${SIZE * (1 - value / top)}`
    // A zero-length segment draws a dot, which keeps an isolated point visible.
    return index > 0 && at - points[index - 1]!.at <= maxGap ? `L${position}` : `M${position}h0`
  })

  const svg = document.createElementNS(SVG, 'svg')
  svg.setAttribute('viewBox', `0 0 ${SIZE} ${SIZE}`)
  svg.setAttribute('preserveAspectRatio', 'none')
  svg.append(path('grid', GRID), path('series', steps.join('')))
  const values = [top, top / 2, 0].map((value) => element('span', NUMBER.format(value)))
  const times = [start, (start + now) / 2, now].map((at) => element('span', TIME.format(at)))
  const plot = element('div.plot', element('div.y-axis', ...values), svg, element('div.x-axis', ...times))
  plot.setAttribute('role', 'img')
  plot.setAttribute('aria-label', `${title} since ${TIME.format(start)}: at most ${NUMBER.format(highest)}`)

  const last = points.at(-1)
  const current = last !== undefined && now - last.at <= maxGap ? NUMBER.format(last.value) : '–'
  return element('figure', element('figcaption', title, element('strong', current)), plot)
}

/** Rounds the y-axis maximum up so that both the top and middle labels are round numbers. */
function roundUp(value: number): number {
  const magnitude = 10 ** Math.floor(Math.log10(value))
  return magnitude * ([1, 2, 4, 6, 8].find((step) => step * magnitude >= value) ?? 10)
}

function path(className: string, steps: string): SVGPathElement {
  const created = document.createElementNS(SVG, 'path')
  created.setAttribute('class', className)
  created.setAttribute('d', steps)
  return created
}

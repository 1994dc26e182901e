/**
 * Draws bar charts as SVG. All panels share one scale, so that bars can be compared across them.
 *
 * A README image can appear on a light or dark page, and a media query inside the image can't detect the page's theme.
 * The background is therefore transparent, and every color has enough contrast on both, which a test verifies.
 */

export interface Bar {
  readonly label: string
  readonly value: number
  /** The range that the value stands for, drawn as a thin line. */
  readonly from?: number
  readonly to?: number
  /** The formatted value, shown to the left of the bar. */
  readonly text: string
  readonly emphasis: 'ours' | 'other'
}

export interface Panel {
  readonly title: string
  readonly bars: readonly Bar[]
}

export interface Chart {
  readonly title: string
  /** Lines under the title. */
  readonly notes: readonly string[]
  /** The reference value, drawn as a dashed line through each panel. */
  readonly baseline: { readonly value: number; readonly label: string }
  readonly panels: readonly Panel[]
}

export const COLOURS = { text: '#6f7781', ours: '#3d7fc1', other: '#8b929b', line: '#8b929b' }

const WIDTH = 880
const COLUMNS = 2
const GAP = 28
const MARGIN = 16
const ROW = 19
const BAR = 12
const LABEL = 128
const VALUE = 48
const PANEL_HEAD = 42
const NOTE = 17

export function barChart({ title, notes, baseline, panels }: Chart): string {
  const panelWidth = (WIDTH - 2 * MARGIN - (COLUMNS - 1) * GAP) / COLUMNS
  const head = MARGIN + 24 + notes.length * NOTE + 8
  const ends = panels.flatMap(({ bars }) => bars.map(({ value, to = 0 }) => Math.max(value, to)))
  const scale = (panelWidth - LABEL - VALUE) / Math.max(baseline.value, ...ends)
  const parts: string[] = []
  let top = head
  for (let first = 0; first < panels.length; first += COLUMNS) {
    const row = panels.slice(first, first + COLUMNS)
    for (const [column, panel] of row.entries()) {
      const left = MARGIN + column * (panelWidth + GAP)
      parts.push(panelOf(panel, baseline, left, top, scale))
    }
    top += PANEL_HEAD + Math.max(...row.map((panel) => panel.bars.length)) * ROW + 6
  }
  const height = top + MARGIN / 2
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${WIDTH} ${height}" width="${WIDTH}" height="${height}" role="img" aria-label="${escaped(title)}" font-family="system-ui, -apple-system, 'Segoe UI', Helvetica, Arial, sans-serif" font-size="12">`,
    `<title>${escaped(title)}</title>`,
    text(MARGIN, MARGIN + 14, title, 'font-size="17" font-weight="600"'),
    ...notes.map((note, line) => text(MARGIN, MARGIN + 36 + line * NOTE, note)),
    ...parts,
    '</svg>',
    '',
  ].join('\n')
}

/** @param scale - pixels per unit of a value */
function panelOf(
  { title, bars }: Panel,
  baseline: Chart['baseline'],
  left: number,
  top: number,
  scale: number,
): string {
  const start = left + LABEL + VALUE
  const x = (value: number): number => rounded(start + value * scale)
  const bottom = top + PANEL_HEAD + bars.length * ROW
  const lines = [text(left, top + 20, title, 'font-size="13.5" font-weight="600"')]
  for (const [row, bar] of bars.entries()) {
    const y = top + PANEL_HEAD + row * ROW
    const weight = bar.emphasis === 'ours' ? 'font-weight="600"' : ''
    lines.push(
      text(left, y + BAR - 1.5, bar.label, weight),
      text(start - 7, y + BAR - 1.5, bar.text, `text-anchor="end" ${weight}`),
      `<rect x="${rounded(start)}" y="${y}" width="${rounded(Math.max(1, bar.value * scale))}" height="${BAR}" rx="1.5" fill="${COLOURS[bar.emphasis]}"/>`,
    )
    if (bar.from !== undefined && bar.to !== undefined) {
      // Below the bar, where it shows on the page's background.
      lines.push(`<path d="M${x(bar.from)} ${y + BAR + 2}H${x(bar.to)}" stroke="${COLOURS.line}" stroke-width="1.5"/>`)
    }
  }
  lines.push(
    text(x(baseline.value), top + PANEL_HEAD - 8, baseline.label, 'text-anchor="middle" font-size="11"'),
    `<path d="M${x(baseline.value)} ${top + PANEL_HEAD - 5}V${bottom - 2}" stroke="${COLOURS.line}" stroke-dasharray="3 3"/>`,
  )
  return lines.join('\n')
}

export function text(x: number, y: number, content: string, attributes = ''): string {
  const rest = attributes.trim() === '' ? '' : ` ${attributes.trim()}`
  return `<text x="${rounded(x)}" y="${rounded(y)}" fill="${COLOURS.text}"${rest}>${escaped(content)}</text>`
}

export function rounded(value: number): number {
  return Math.round(value * 10) / 10
}

export function escaped(content: string): string {
  return content.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;').replaceAll('"', '&quot;')
}

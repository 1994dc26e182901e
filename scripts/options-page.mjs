/** `node scripts/options-page.mjs` generates the tables in docs/options.md from the option types and their TSDoc. */
import { readFileSync, writeFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { prepare } from './lib/run.mjs'

// In a fresh clone, TypeScript can only be imported after the installation.
await prepare()
const { default: ts } = await import('typescript')
const { shortType } = await import('./lib/short-type.mjs')

const root = new URL('../', import.meta.url)
const PAGE = new URL('docs/options.md', root)
/** The types that need no explanation, besides those in lower case. */
const BUILT_IN_TYPES = ['AbortSignal', 'Date', 'URL']
/** The types that their option's description explains. */
const DESCRIBED_TYPES = ['EncryptionKey', 'NodeInput', 'Password', 'QuorumMode', 'TemporalInstant', 'TlsOptions']
/** TSDoc repeats each option's units for editor hovers, whereas the page explains them once. */
const UNITS = /, in (?:seconds|bytes) or as a (?:duration )?string(?: such as `[^`]*`)?| Numbers are in seconds\./g
const TABLE = /(<!-- options: (\S+) (\w+)(?: without ([\w ]+))? -->\n)[\s\S]*?(<!-- end -->)/g

/**
 * Returns the page with the table of each `<!-- options: FILE INTERFACE -->` up to date. `without NAME…` after the
 * interface leaves out options that another table explains.
 */
export function optionsPage(page = readFileSync(PAGE, 'utf8')) {
  const interfaces = new Map()
  return page.replace(TABLE, (_all, start, file, name, without, end) => {
    interfaces.set(name, interfaceOf(file, name))
    const members = interfaces.get(name).members.filter((member) => !without?.split(' ').includes(member.name.text))
    const rows = members.map((member) => rowOf(member, interfaces))
    return `${start}\n${align([['Option', 'Type', 'Description'], ...rows])}\n\n${end}`
  })
}

/**
 * @param {string} file
 * @param {string} name
 */
function interfaceOf(file, name) {
  const source = ts.createSourceFile(file, readFileSync(new URL(file, root), 'utf8'), ts.ScriptTarget.Latest, true)
  const found = source.statements.find((each) => ts.isInterfaceDeclaration(each) && each.name.text === name)
  if (found === undefined) throw new Error(`${file} has no interface ${name}`)
  return found
}

/**
 * The default goes in the description cell. A separate column would squeeze the description, and GitHub ignores styles.
 *
 * @param {ts.PropertySignature} member
 * @param {Map<string, ts.InterfaceDeclaration>} interfaces the interfaces used by earlier tables
 */
function rowOf(member, interfaces) {
  const [comment] = ts.getJSDocCommentsAndTags(member).filter(ts.isJSDoc)
  const types = shortType(resolved(member.type, interfaces))
  const defaultValue = textOf(comment?.tags?.find((tag) => tag.tagName.text === 'defaultValue'))
  const description = [textOf(comment).replace(UNITS, '')]
  if (member.questionToken === undefined) description.push('**Required.**')
  if (defaultValue !== '') description.push(`**Default:** ${defaultText(defaultValue, types)}`)
  return [`\`${member.name.text}\``, types.map(typeText).join(' or '), description.join('<br>')]
}

/**
 * Replaces `Options['name']` with the type of that option.
 *
 * @param {ts.TypeNode} type
 * @param {Map<string, ts.InterfaceDeclaration>} interfaces
 */
function resolved(type, interfaces) {
  if (!ts.isIndexedAccessTypeNode(type)) return type
  const members = interfaces.get(type.objectType.getText())?.members
  const member = members?.find(({ name }) => name.text === type.indexType.literal.text)
  if (member === undefined) throw new Error(`${type.getText()} isn't an option in an earlier table`)
  return member.type
}

/**
 * Formats a type as code, with a link to the page's table of types if it needs an explanation.
 *
 * @param {string} type
 */
function typeText(type) {
  const code = `\`${type.replaceAll('|', '\\|')}\``
  const isExplained = [...BUILT_IN_TYPES, ...DESCRIBED_TYPES].includes(type.replace('[]', ''))
  return /^[A-Z]/.test(type) && !isExplained ? `[${code}](#types)` : code
}

/**
 * Gives a leading number its unit if the option is a duration, and formats a leading literal as code.
 *
 * @param {string} text
 * @param {readonly string[]} types of the option
 */
function defaultText(text, types) {
  if (types.includes('Duration') && /^[1-9]/.test(text)) return text.replace(/^\d+/, '$& seconds')
  return text.replace(/^('[^']*'|\[.*\]|true\b|false\b|[A-Z]\w+\.\w+)/, '`$&`')
}

function textOf(node) {
  const text = ts.getTextOfJSDocComment(node?.comment) ?? ''
  return text.replace(/\s+/g, ' ').replaceAll('|', '\\|').trim()
}

export function align(rows) {
  const widths = rows[0].map((_, column) => Math.max(3, ...rows.map((row) => row[column].length)))
  const lines = rows.map((row) => `| ${row.map((cell, column) => cell.padEnd(widths[column])).join(' | ')} |`)
  lines.splice(1, 0, `| ${widths.map((width) => '-'.repeat(width)).join(' | ')} |`)
  return lines.join('\n')
}

if (process.argv[1] === fileURLToPath(import.meta.url)) writeFileSync(PAGE, optionsPage())

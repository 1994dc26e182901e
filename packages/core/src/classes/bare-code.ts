/** Takes the free text out of JavaScript source, so that a search for code finds nothing in comments and literals. */

const COMMENT = /\/\/.*|\/\*[\s\S]*?\*\//y
const STRING = /'(?:[^'\\]|\\[\s\S])*'|"(?:[^"\\]|\\[\s\S])*"/y
const REGEXP = /\/(?:[^/[\\\n]|\\.|\[(?:[^\]\\\n]|\\.)*\])+\//y
/** From the start of a template or the end of a substitution, to the next substitution or the end of the template. */
const TEMPLATE_TEXT = /[`}](?:[^`\\$]|\\[\s\S]|\$(?!\{))*(?:`|\$\{)/y
/** The name of a property includes its dot, so that `counts.in` is not taken for a keyword. */
const OTHER_TOKEN = /\s+|\.{3}|\+\+|--|[.#]?[\p{ID_Continue}$]+|[\s\S]/uy

/** After these tokens a slash begins a regular expression. After the others it divides. */
const BEFORE_VALUE = /^(?:[-+*/%&|^~!<>=?:;,([{}]|""\+|\.{3}|await|case|do|else|in|of|return|throw|typeof|void|yield)$/
/** A statement follows the parentheses of these keywords, and may begin with a regular expression. */
const BEFORE_CONDITION = /^(?:if|for|while)$/

/** Returns the source without comments, and with `""` for each string, regular expression and text of a template. */
export function bareCodeOf(source: string): string {
  const open: ('substitution' | 'condition' | 'other')[] = []
  let code = ''
  let previous = ''
  let at = 0
  const take = (pattern: RegExp): string | undefined => {
    pattern.lastIndex = at
    const text = pattern.exec(source)?.[0]
    at += text?.length ?? 0
    return text
  }
  const nextToken = (): string => {
    if (take(COMMENT)) return ' '
    if (take(STRING) || (source[at] === '/' && BEFORE_VALUE.test(previous) && take(REGEXP))) return '""'
    const endsSubstitution = source[at] === '}' && open.at(-1) === 'substitution'
    const text = endsSubstitution || source[at] === '`' ? take(TEMPLATE_TEXT) : undefined
    if (text === undefined) return take(OTHER_TOKEN)!
    if (endsSubstitution) open.pop()
    if (text.endsWith('`')) return '""'
    open.push('substitution')
    return '""+'
  }

  while (at < source.length) {
    const token = nextToken()
    code += token
    if (token.trim() === '') continue
    if (token === '(' || token === '{') open.push(BEFORE_CONDITION.test(previous) ? 'condition' : 'other')
    const closed = token === ')' || token === '}' ? open.pop() : undefined
    // A condition ends as a statement does, as far as the next slash is concerned.
    previous = closed === 'condition' ? ';' : token
  }
  return code
}

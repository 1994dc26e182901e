/**
 * Locates JSON syntax errors. The error from `JSON.parse` isn't suitable, because it may quote a password and often
 * omits the position.
 *
 * @see RFC 8259, sections 2 to 7
 */

const SPACE = /[ \t\r\n]*/y
const STRING = /"(?:[ !#-[\]-\uffff]|\\["\\/bfnrt]|\\u[\da-fA-F]{4})*"/y
const LITERAL = /-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?|true|false|null/y

/** Returns the first mistake and its position, without quoting the text; `undefined` for valid JSON. */
export function mistakeInJson(text: string): string | undefined {
  let at = 0
  /** The brackets that close the open objects and arrays. */
  const closers: RegExp[] = []
  const [endOfObject, endOfArray] = [/}/y, /]/y]

  const skip = (token: RegExp): boolean => {
    token.lastIndex = at
    const isThere = token.test(text)
    if (isThere) at = token.lastIndex
    return isThere
  }
  const take = (token: RegExp): boolean => skip(SPACE) && skip(token)
  const expected = (what: string): string => {
    if (at === text.length) return `it ends too early, at ${positionIn(text, at)}`
    if (/^(\/[/*]|#)/.test(text.slice(at, at + 2))) return `remove the comment at ${positionIn(text, at)}`
    if (text[at] === '"' && !new RegExp(STRING).test(text.slice(at))) {
      return `close the string at ${positionIn(text, at)} on the same line, and escape each backslash in it`
    }
    return `${what} is expected at ${positionIn(text, at)}`
  }

  for (;;) {
    if (closers.at(-1) === endOfObject) {
      if (!take(STRING)) return expected('a name in double quotes')
      if (!take(/:/y)) return expected('a colon')
    }
    const closer = take(/\{/y) ? endOfObject : take(/\[/y) ? endOfArray : undefined
    if (closer === undefined) {
      if (!take(STRING) && !take(LITERAL)) return expected('a number or a string in double quotes')
    } else if (!take(closer)) {
      closers.push(closer)
      continue
    }
    while (closers.length > 0 && take(closers.at(-1)!)) closers.pop()
    if (closers.length === 0) return take(/$/y) ? undefined : expected('the end of the file')
    if (!take(/,/y)) return expected('a comma or a closing bracket')
    const comma = at - 1
    if (take(closers.at(-1)!)) return `remove the trailing comma at ${positionIn(text, comma)}`
  }
}

function positionIn(text: string, offset: number): string {
  const lines = text.slice(0, offset).split(/\r\n?|\n/)
  return `line ${lines.length}, column ${lines.at(-1)!.length + 1}`
}

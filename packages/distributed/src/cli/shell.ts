/** Formats command-line arguments so that users can paste them into a shell. */

/** Quotes a word if a shell would split or expand it. The `redis-cli` prompt accepts the quotes too. */
export function shellWord(word: string): string {
  if (/^[\w+.,:/@-]+$/.test(word)) return word
  // cmd.exe doesn't treat single quotes as quotes.
  return process.platform === 'win32' ? `"${word.replaceAll('"', '""')}"` : `'${word.replaceAll("'", "'\\''")}'`
}

export function shellOption(name: string, value: string): string {
  // Without the equals sign, a value that starts with a dash would be parsed as another option.
  return `--${name}${value.startsWith('-') ? '=' : ' '}${shellWord(value)}`
}

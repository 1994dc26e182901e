/** Extracts an example's expected output from its `// → text` comments, in order. `…` matches anything. */

export function promisesOf(code: string): string[] {
  return [...code.matchAll(/\/\/ → (.*)$/gm)].map(([, text]) => text!)
}

/** Whether `lines` match the expected output, with no missing or extra lines. */
export function keeps(lines: readonly string[], promises: readonly string[]): boolean {
  const isKept = (promise: string, line: string) => {
    const [start, end] = promise.split('…')
    return end === undefined ? line === promise : line.startsWith(start!) && line.endsWith(end)
  }
  return lines.length === promises.length && promises.every((promise, at) => isKept(promise, lines[at]!))
}

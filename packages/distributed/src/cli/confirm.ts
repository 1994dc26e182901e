/** The confirmation prompt for irreversible commands. */
import { createInterface } from 'node:readline'
import { CacheConfigError } from '@mtaio/exceptions'
import { printable } from './terminal.js'

/**
 * Resolves if the user answers yes. Piped input isn't accepted, because it was written without seeing the question.
 *
 * @param action - What is about to happen, such as `delete 3 entries`.
 * @throws CacheConfigError for any other answer, or if standard input isn't a terminal.
 */
export async function confirm(action: string): Promise<void> {
  if (!process.stdin.isTTY) {
    throw new CacheConfigError(`this would ${action}, but there is no terminal to ask for confirmation: add --yes`)
  }
  const terminal = createInterface({ input: process.stdin, output: process.stderr })
  const answer = await new Promise<string>((resolve) => {
    // Ctrl+C and Ctrl+D close the prompt, which counts as "no."
    terminal.once('close', () => resolve(''))
    terminal.question(`This will ${printable(action)}. Continue? [y/N] `, resolve)
  })
  terminal.close()
  if (!/^y(es)?$/i.test(answer.trim())) throw new CacheConfigError('canceled: nothing was changed')
}

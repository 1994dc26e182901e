/** Emits each kind of warning once. */
import { emitWarning } from '#runtime'
import type { WarningCode } from '../runtime/warning-code.js'

const warned = new Set<string>()

/** Emits a process warning, or a console warning in runtimes without them, once per `kind`. Never throws. */
export function warn(kind: string, text: string, code: WarningCode): void {
  if (warned.has(kind)) return
  warned.add(kind)
  try {
    emitWarning(text, code)
  } catch {
    // If emitting the warning fails, there's nowhere left to report it.
  }
}

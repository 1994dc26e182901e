/**
 * A callback in a `Set` that many calls pass through. V8 keeps a `Set`'s former members until a full garbage collection,
 * so clear `call` when removing it, or everything that it refers to stays too.
 */
export interface Removable {
  call: (() => void) | undefined
}

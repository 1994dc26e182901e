/** Resizing for the typed arrays that hold one value per entry. */
type Column = Uint8Array | Int8Array | Int32Array | Float64Array

/** Returns a zero-padded copy of a typed array that's at least twice as long and includes the index `at`. */
export function grown<C extends Column>(column: C, at: number): C {
  const larger = new (column.constructor as new (length: number) => C)(Math.max(at + 1, 2 * column.length))
  larger.set(column)
  return larger
}

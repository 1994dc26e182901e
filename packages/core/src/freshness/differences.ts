/** Says where two values differ, without showing them. */

/** Values that differ in more places are told by the first ones. */
const MAX_PATHS = 1000

type Path = readonly string[]

/**
 * Returns the paths at which two values differ, such as `['items', '0', 'price']`; `[]` stands for the values themselves. A `Map`
 * or a `Set` is one place, because its keys are data.
 */
export function differences(one: unknown, other: unknown): Path[] {
  const paths: Path[] = []
  const seen = new Map<object, Set<object>>()
  const compare = (left: unknown, right: unknown, path: Path, isOnePlace: boolean): void => {
    if (Object.is(left, right) || paths.length === MAX_PATHS) return
    if (!isObject(left) || !isObject(right) || kindOf(left) !== kindOf(right)) return void paths.push(path)
    // Values may refer to themselves.
    const partners = seen.get(left) ?? new Set<object>()
    if (partners.has(right)) return
    seen.set(left, partners.add(right))
    const [leftContent, rightContent] = [contentOf(left), contentOf(right)]
    if (leftContent !== undefined) return compare(leftContent, rightContent, path, true)
    for (const name of new Set([...Object.keys(left), ...Object.keys(right)])) {
      compare(Reflect.get(left, name), Reflect.get(right, name), isOnePlace ? path : [...path, name], isOnePlace)
    }
  }
  compare(one, other, [], false)
  return [...new Set(paths)]
}

/** Whether one path is the other, or leads through it. */
export function overlap(one: Path, other: Path): boolean {
  return one.every((name, index) => index >= other.length || name === other[index])
}

/** Returns what an object holds outside of its properties; `undefined` for an ordinary one. */
function contentOf(value: object): unknown {
  if (ArrayBuffer.isView(value)) return new Uint8Array(value.buffer, value.byteOffset, value.byteLength).join()
  switch (kindOf(value)) {
    case 'Date':
      return Number(value)
    case 'Map':
    case 'Set':
      return [...(value as Iterable<unknown>)]
    case 'ArrayBuffer':
      return contentOf(new Uint8Array(value as ArrayBuffer))
    case 'Array':
    case 'Object':
      // A class that keeps its state in private fields shows it, if at all, by `toJSON`.
      return Object.keys(value).length === 0 ? (value as { toJSON?(): unknown }).toJSON?.() : undefined
    default:
      // A `URL`, `RegExp`, `Error`, `Decimal` or the like.
      return Object.keys(value).length === 0 ? String(value) : undefined
  }
}

function kindOf(value: object): string {
  return Object.prototype.toString.call(value).slice('[object '.length, -1)
}

function isObject(value: unknown): value is object {
  return typeof value === 'object' && value !== null
}

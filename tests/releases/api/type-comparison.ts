/**
 * Finds changes that break a program written for a released type.
 *
 * The compiler's assignability check can't detect them. It accepts the removal of an option, and it rejects additions:
 * once `Cache` has a new method, the old `Cache` is no longer a valid argument. So this walks both types side by side,
 * and tracks which way values flow. Inputs may get wider, outputs may get narrower, and nothing may be removed.
 *
 * Conditional and other computed types that depend on a type parameter aren't inspected.
 */
import ts from 'typescript'

/** `in`: from the program to mtaio. `out`: from mtaio to the program. `unknown`: only removals count. */
export type Flow = 'in' | 'out' | 'unknown'

/**
 * `compatible`: programs that were written for the old type work with the new one.
 * `covered`: in addition, any later change that breaks the old type also shows up as a break of the new one, so the old
 * type doesn't need to be kept.
 */
export type Demand = 'compatible' | 'covered'

const REVERSE = { in: 'out', out: 'in', unknown: 'unknown' } as const

/** Programs only get these types from mtaio and pass them back, so adding a member isn't a breaking change. */
const HANDED_BACK = ['Cache', 'SyncCache', 'CacheStats', 'CacheDump', 'Requests']

/**
 * Built-in container types, and the wider types of each. The compiler's own check can't compare them when they contain
 * a released type.
 */
const WIDER: Record<string, string[]> = {
  Array: ['ReadonlyArray', 'Iterable'],
  ReadonlyArray: ['Iterable'],
  Promise: ['PromiseLike'],
  Generator: ['IterableIterator'],
  AsyncGenerator: ['AsyncIterableIterator'],
}

const { Any, Unknown, Void, Never, Instantiable, Intersection, StringLiteral, NumberLiteral } = ts.TypeFlags

export class TypeComparison {
  readonly #checker: ts.TypeChecker
  readonly #isReleased: (file: ts.SourceFile) => boolean
  readonly #demand: Demand
  /** The breaks found for each named type. This also stops the recursion at self-referential types. */
  readonly #known = new Map<ts.Symbol, Map<string, string[]>>()
  /** The subjects that were compared with a known flow, which is stricter than the comparison without one. */
  readonly #withFlow = new Set<string>()
  /** The compiler prints types slowly, and the walk meets the same ones again and again. */
  readonly #texts = new Map<ts.Type, string>()

  /** @param isReleased - distinguishes released declarations from built-in ones and those of other libraries */
  constructor(checker: ts.TypeChecker, isReleased: (file: ts.SourceFile) => boolean, demand: Demand) {
    this.#checker = checker
    this.#demand = demand
    this.#isReleased = isReleased
  }

  /** Returns a message for each break. @param subject - the name that the messages use for whatever has this type */
  breaks(old: ts.Type, now: ts.Type, flow: Flow, subject: string): string[] {
    if (old === now) return []
    if (this.#demand === 'covered') {
      if (flow !== 'unknown') this.#withFlow.add(subject)
      const isGuarded = flow === 'unknown' && this.#withFlow.has(subject)
      if (!isGuarded && this.#guardsLess(old, now, flow)) return this.#changed(old, now, subject)
    }
    if (now.flags & Any) return []
    if (flow === 'in' ? now.flags & (Unknown | Void) : old.flags & (Any | Unknown | Void)) return []
    if (old.isUnion() || now.isUnion()) return this.#unions(old, now, flow, subject)
    if (old.flags & Instantiable && now.flags & Instantiable) return []
    if (isObject(old) && isObject(now)) return this.#named(old, now, flow, subject)
    if (!(old.flags & Any) && this.#isAssignable(old, now, flow)) return []
    return this.#changed(old, now, subject)
  }

  /** Whether a change is compatible, but checking only the new type would miss a later break of the old one. */
  #guardsLess(old: ts.Type, now: ts.Type, flow: Flow): boolean {
    // No change can break these old types, so there's no protection to lose.
    if (flow !== 'in' && old.flags & (Any | Unknown | Void)) return false
    if (flow !== 'out' && old.flags & Never) return false
    // Once a result has one of these types, any later change passes. An import that a report can't resolve is also
    // `any`.
    if (now.flags & (Any | Unknown | Void)) return flow !== 'in'
    if (old.isUnion() || now.isUnion()) return false
    if (now.flags & Instantiable) return !(old.flags & Instantiable)
    // A type's name can determine its flow (see `flowOf`), so a rename may change how it's checked.
    if (isObject(old) && isObject(now)) return flowOf(nameOf(old), flow) !== flowOf(nameOf(now), flow)
    // With an unknown flow, a type could be widened in one release and narrowed differently in the next.
    return flow === 'unknown' && !(this.#isAssignable(old, now, 'in') && this.#isAssignable(old, now, 'out'))
  }

  #changed(old: ts.Type, now: ts.Type, subject: string): string[] {
    return [`${subject} was ${this.#text(old)} and is ${this.#text(now)}`]
  }

  #unions(old: ts.Type, now: ts.Type, flow: Flow, subject: string): string[] {
    const [olds, nows] = [old, now].map((type) => (type.isUnion() ? type.types : [type]))
    const compare = (a: ts.Type, b: ts.Type): string[] | undefined => {
      const found = this.breaks(a, b, flow, subject)
      return found.length === 0 || (isObject(a) && isObject(b)) ? found : undefined
    }
    // Literals are names, such as event names. New ones may be added, but existing ones must stay.
    const required = flow === 'out' ? olds.filter(isLiteral) : olds
    const unexpected = flow === 'out' ? nows.filter((type) => !(isLiteral(type) && olds.some(isLiteral))) : []
    return [
      ...required.flatMap(
        (a) => closest(nows, (b) => compare(a, b)) ?? [`${subject} can no longer be ${this.#text(a)}`],
      ),
      ...unexpected.flatMap((b) => closest(olds, (a) => compare(a, b)) ?? [`${subject} can now be ${this.#text(b)}`]),
    ]
  }

  /** A type with a name is compared once, and its breaks are reported under that name. */
  #named(old: ts.Type, now: ts.Type, given: Flow, subject: string): string[] {
    const symbol = old.aliasSymbol ?? old.symbol
    const isNamed = old.aliasSymbol !== undefined || symbol?.flags & (ts.SymbolFlags.Class | ts.SymbolFlags.Interface)
    if (this.#checker.isTupleType(old)) return this.#tuples(old, now, given, subject)
    if (!isNamed) return this.#objects(old, now, given, subject)
    if (!this.#isOurs(symbol)) {
      // Aliases such as `Omit<…>` and `Record<…>` are compared like plain object types.
      return old.aliasSymbol ? this.#objects(old, now, given, subject) : this.#foreign(old, now, given, subject)
    }

    const flow = flowOf(symbol.name, given)
    const known = this.#known.get(symbol) ?? new Map<string, string[]>()
    this.#known.set(symbol, known)
    const key = `${flow} ${this.#text(old)} ${this.#text(now)} ${fileOf(now)}`
    const found = known.get(key)
    if (found !== undefined) return found
    known.set(key, [])
    const breaks = [...new Set(this.#objects(old, now, flow, symbol.name))]
    known.set(key, breaks)
    return breaks
  }

  /** Tuples are used for event arguments and entries. A tuple that mtaio outputs may get longer. */
  #tuples(old: ts.Type, now: ts.Type, flow: Flow, subject: string): string[] {
    if (!this.#checker.isTupleType(now)) return this.#foreign(old, now, flow, subject)
    const [before, after] = [old, now].map((type) => (type as ts.TupleTypeReference).target)
    const isLonger = flow === 'in' && after.minLength > before.minLength
    const isShorter = after.elementFlags.length < before.elementFlags.length
    return isLonger || isShorter ? this.#changed(old, now, subject) : this.#arguments(old, now, flow, subject)
  }

  /**
   * Compares a built-in or third-party type, such as `Promise<A>`, in which only the type arguments can change.
   */
  #foreign(old: ts.Type, now: ts.Type, flow: Flow, subject: string): string[] {
    if (old.symbol === now.symbol) return this.#arguments(old, now, flow, subject)
    if (this.#isAssignable(old, now, flow)) return []
    const widens = (narrow: ts.Type, wide: ts.Type): boolean => WIDER[narrow.symbol?.name]?.includes(wide.symbol?.name)
    const isCompatible = (flow !== 'out' && widens(old, now)) || (flow !== 'in' && widens(now, old))
    return isCompatible ? this.#arguments(old, now, flow, subject, 1) : this.#changed(old, now, subject)
  }

  #arguments(old: ts.Type, now: ts.Type, flow: Flow, subject: string, count?: number): string[] {
    const [olds, nows] = [old, now].map((type) => this.#checker.getTypeArguments(type as ts.TypeReference))
    return olds.slice(0, count).flatMap((type, index) => this.breaks(type, nows[index], flow, subject))
  }

  #objects(old: ts.Type, now: ts.Type, flow: Flow, subject: string): string[] {
    const checker = this.#checker
    return [
      ...this.#members(old, now, flow, subject),
      ...this.#signatures(old.getCallSignatures(), now.getCallSignatures(), flow, subject),
      ...this.#signatures(old.getConstructSignatures(), now.getConstructSignatures(), flow, `new ${subject}`),
      ...checker.getIndexInfosOfType(old).flatMap(({ keyType, type }) => {
        const index = checker.getIndexInfosOfType(now).find((info) => info.keyType === keyType)
        if (index !== undefined) return this.breaks(type, index.type, flow, `${subject}[]`)
        return [`${subject} no longer has arbitrary keys`]
      }),
    ]
  }

  #members(old: ts.Type, now: ts.Type, flow: Flow, subject: string): string[] {
    const checker = this.#checker
    const [olds, nows] = [old, now].map((type) => new Map(type.getProperties().map((one) => [one.escapedName, one])))
    const breaks: string[] = []
    for (const [key, before] of olds) {
      const member = `${subject}.${checker.symbolToString(before)}`
      const after = nows.get(key)
      if (after === undefined || visibilityOf(after) < visibilityOf(before)) {
        breaks.push(`${member} is gone`)
      } else if (this.#isOurs(before) || before.declarations?.[0] !== after.declarations?.[0]) {
        breaks.push(...this.breaks(checker.getTypeOfSymbol(before), checker.getTypeOfSymbol(after), flow, member))
      }
    }
    if (flow !== 'in') return breaks
    for (const [key, after] of nows) {
      const before = olds.get(key)
      if (!isOptional(after) && (before === undefined || isOptional(before))) {
        breaks.push(`${subject}.${checker.symbolToString(after)} is now required`)
      }
    }
    return breaks
  }

  /** Each released overload needs a compatible overload in the new type. */
  #signatures(olds: readonly ts.Signature[], nows: readonly ts.Signature[], flow: Flow, subject: string): string[] {
    if (flow === 'in' && olds.length === 0 && nows.length > 0) return [`${subject} must now be a function`]
    return olds.flatMap(
      (old) => closest(nows, (now) => this.#signature(old, now, flow, subject)) ?? [`${subject}() is gone`],
    )
  }

  #signature(old: ts.Signature, now: ts.Signature, flow: Flow, subject: string): string[] {
    const breaks = this.breaks(old.getReturnType(), now.getReturnType(), flow, `${subject}()`).slice()
    // A rest parameter takes any number of arguments, but only the positions that it names are compared later.
    const takesMore = this.#demand === 'compatible' && now.parameters.some(isRest)
    const positions = this.#positionsOf(now).length
    for (const [index, name] of this.#positionsOf(old).entries()) {
      if (index >= positions && !takesMore) {
        breaks.push(`${subject}(${name}) is gone`)
      } else {
        const [before, after] = [old, now].map((signature) => signature.getTypeParameterAtPosition(index))
        breaks.push(...this.breaks(before, after, REVERSE[flow], `${subject}(${name})`))
      }
    }
    if (flow !== 'out') return breaks

    const needed = now.parameters[this.#requiredCount(old)]
    if (this.#requiredCount(now) > this.#requiredCount(old)) breaks.push(`${subject}(${needed.name}) is now required`)
    for (const [index, before] of (old.typeParameters ?? []).entries()) {
      const parameter = `${subject}<${before.symbol.name}>`
      const after = now.typeParameters?.[index]
      if (after === undefined) breaks.push(`${parameter} is gone`)
      else breaks.push(...this.breaks(this.#boundOf(before), this.#boundOf(after), 'in', parameter))
    }
    return breaks
  }

  /** Returns a name for each parameter. A rest parameter with a tuple type gets one name per element. */
  #positionsOf({ parameters }: ts.Signature): string[] {
    return parameters.flatMap((parameter) => {
      const type = this.#checker.getTypeOfSymbol(parameter)
      if (!isRest(parameter) || !this.#checker.isTupleType(type)) return [parameter.name]
      return (type as ts.TupleTypeReference).target.elementFlags.map((_, index) => `${parameter.name}[${index}]`)
    })
  }

  #requiredCount({ parameters }: ts.Signature): number {
    const isRequired = (parameter: ts.Symbol): boolean => {
      const declaration = parameter.valueDeclaration
      if (declaration === undefined || !ts.isParameter(declaration)) return false
      return !isRest(parameter) && !this.#checker.isOptionalParameter(declaration)
    }
    return parameters.filter(isRequired).length
  }

  #boundOf(parameter: ts.TypeParameter): ts.Type {
    return parameter.getConstraint() ?? this.#checker.getUnknownType()
  }

  #isAssignable(old: ts.Type, now: ts.Type, flow: Flow): boolean {
    const isWider = flow !== 'out' && this.#checker.isTypeAssignableTo(old, now)
    return isWider || (flow !== 'in' && this.#checker.isTypeAssignableTo(now, old))
  }

  #isOurs({ declarations = [] }: ts.Symbol): boolean {
    return declarations.some((declaration) => this.#isReleased(declaration.getSourceFile()))
  }

  #text(type: ts.Type): string {
    const text = this.#texts.get(type) ?? this.#checker.typeToString(type)
    this.#texts.set(type, text)
    return text
  }
}

function flowOf(name: string, given: Flow): Flow {
  if (given === 'unknown') return given
  if (HANDED_BACK.includes(name)) return 'out'
  // Options are inputs even where mtaio passes them on, such as to a cache under contract test, because they end up
  // back in mtaio.
  return name.endsWith('Options') ? 'in' : given
}

function nameOf(type: ts.Type): string {
  return (type.aliasSymbol ?? type.symbol)?.name ?? ''
}

function fileOf(type: ts.Type): string | undefined {
  return (type.aliasSymbol ?? type.symbol)?.declarations?.[0]?.getSourceFile().fileName
}

/** Returns the breaks of the candidate that has the fewest. `breaksOf` returns `undefined` for one that is not comparable. */
function closest<T>(candidates: readonly T[], breaksOf: (candidate: T) => string[] | undefined): string[] | undefined {
  let fewest: string[] | undefined
  for (const candidate of candidates) {
    const found = breaksOf(candidate)
    if (found?.length === 0) return found
    if (found !== undefined && (fewest === undefined || found.length < fewest.length)) fewest = found
  }
  return fewest
}

function isObject(type: ts.Type): boolean {
  return (type.flags & (ts.TypeFlags.Object | Intersection)) !== 0
}

function isLiteral(type: ts.Type): boolean {
  return (type.flags & (StringLiteral | NumberLiteral)) !== 0
}

function isOptional(member: ts.Symbol): boolean {
  return (member.flags & ts.SymbolFlags.Optional) !== 0
}

function isRest({ valueDeclaration }: ts.Symbol): boolean {
  return valueDeclaration !== undefined && ts.isParameter(valueDeclaration) && !!valueDeclaration.dotDotDotToken
}

/** 0 for private, 1 for protected, 2 for public. */
function visibilityOf({ valueDeclaration }: ts.Symbol): number {
  const modifiers = valueDeclaration === undefined ? 0 : ts.getCombinedModifierFlags(valueDeclaration)
  if (modifiers & ts.ModifierFlags.Private) return 0
  return modifiers & ts.ModifierFlags.Protected ? 1 : 2
}

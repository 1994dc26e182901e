/** Helpers for wrapping cache methods in OpenTelemetry spans. */
import { type Attributes, type Span, SpanKind, SpanStatusCode, type Tracer } from '@opentelemetry/api'
import { isError } from '../../input/realms.js'

/** The OpenTelemetry instrumentation scope for cache spans and metrics. */
export const SCOPE = '@mtaio/core'

/** Calls `run` inside an active span named `cache.<call>`. */
export function inSpan<R>(
  tracer: Tracer,
  call: string,
  attributes: Attributes,
  run: (span: Span) => R | Promise<R>,
): Promise<R> {
  const options = { kind: SpanKind.INTERNAL, attributes: { ...attributes, 'cache.operation': call } }
  return tracer.startActiveSpan(`cache.${call}`, options, async (span) => {
    try {
      return await run(span)
    } catch (error) {
      // Don't record the error message, because it may contain keys or values.
      span.setStatus({ code: SpanStatusCode.ERROR })
      span.setAttribute('error.type', isError(error) ? error.name : typeof error)
      throw error
    } finally {
      span.end()
    }
  })
}

/** Sets the `cache.hit` attribute if the span is for a `get` call. */
export function noteHit(span: Span, call: string, args: readonly unknown[], result: unknown): void {
  if (call === 'get') span.setAttribute('cache.hit', result !== undefined && result !== args[1])
}

type Method = (this: any, ...args: any[]) => unknown

/** Replaces a method with a wrapper that receives the original. Returns a function that removes the wrapper. */
export function wrapMethod(
  target: object,
  name: string,
  wrapper: (original: Method, args: unknown[]) => unknown,
): () => void {
  const original: Method = Reflect.get(target, name)
  const own = Object.getOwnPropertyDescriptor(target, name)
  let isWrapping = true
  function wrapped(...args: unknown[]): unknown {
    return isWrapping ? wrapper(original, args) : original.apply(target, args)
  }
  Reflect.set(target, name, wrapped)
  return () => {
    isWrapping = false
    // If another wrapper was added on top, leave it in place. It still calls this one, which now just forwards the
    // call.
    if (Reflect.get(target, name) !== wrapped) return
    Reflect.deleteProperty(target, name)
    if (own) Object.defineProperty(target, name, own)
  }
}

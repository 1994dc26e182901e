/** Tells built-in classes, in any realm, from their subclasses and lookalikes, which would be decoded as another class. */
import { nativeNameIn } from '@mtaio/core/engine'

/** Whether the prototype belongs to a class that doesn't extend another class. */
export function isOfBaseClass(prototype: object): boolean {
  return Object.getPrototypeOf(Object.getPrototypeOf(prototype)) === null
}

/** @param global - This realm's class of the same name, which a polyfill may have installed. */
export function isBuiltInClass(type: unknown, global: unknown): boolean {
  if (typeof type !== 'function') return false
  return type === global || Boolean(nativeNameIn(Function.prototype.toString.call(type)))
}

/** Node.js and jsdom implement these classes in JavaScript, so they're recognized by a tag that isn't inherited. */
export function isWebClass(prototype: object, name: 'URL' | 'DOMException'): boolean {
  return Object.getOwnPropertyDescriptor(prototype, Symbol.toStringTag)?.value === name
}

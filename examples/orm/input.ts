/** Validates request input. */
import { Decimal } from 'decimal.js'

export class BadRequest extends Error {}

export function integerOf(value: unknown, name: string): number {
  if (/^[1-9]\d{0,8}$/.test(String(value))) return Number(value)
  throw new BadRequest(`${name} must be a whole number from 1 on`)
}

export function amountOf(value: unknown, name: string): Decimal {
  if (/^\d{1,9}(\.\d\d?)?$/.test(String(value))) return new Decimal(String(value))
  throw new BadRequest(`${name} must be an amount such as "19.90"`)
}

export function textOf(value: unknown, name: string): string {
  if (typeof value === 'string' && value !== '') return value
  throw new BadRequest(`${name} must be text`)
}

/** Takes prices by product id: `{ "1": "17.50" }`. */
export function pricesOf(body: object): { id: number; price: Decimal }[] {
  return Object.entries(body).map(([id, price]) => ({ id: integerOf(id, 'id'), price: amountOf(price, 'price') }))
}

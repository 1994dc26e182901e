/** The part of Standard Schema that caches use to validate values. */

/**
 * A schema from Zod, Valibot, ArkType, or any other library that implements version 1 of Standard Schema. This type
 * declares only the members that the cache uses.
 *
 * @see https://standardschema.dev
 */
export interface StandardSchema<Input = any, Output = any> {
  readonly '~standard': {
    readonly version: 1
    readonly validate: (value: unknown) => SchemaResult<Output> | Promise<SchemaResult<Output>>
    readonly types?: { readonly input: Input; readonly output: Output } | undefined
  }
}

/** The result of validating a value with a {@link StandardSchema}: the parsed value, or a list of issues. */
export type SchemaResult<Output> =
  { readonly value: Output; readonly issues?: undefined } | { readonly issues: readonly SchemaIssue[] }

/** A validation error reported by a {@link StandardSchema}. */
export interface SchemaIssue {
  readonly message: string
  readonly path?: readonly (PropertyKey | { readonly key: PropertyKey })[] | undefined
}

export function omit<T extends object, Field extends keyof T>(object: T, ...fields: readonly Field[]): Omit<T, Field> {
  const rest: Partial<T> = { ...object }
  for (const field of fields) delete rest[field]
  return rest as Omit<T, Field>
}

/** Copies the given fields, in the order of `fields`. Leaves out those that are undefined. */
export function pick<T extends object, Field extends keyof T>(object: T, fields: readonly Field[]): Pick<T, Field> {
  const present = fields.filter((field) => object[field] !== undefined)
  return Object.fromEntries(present.map((field) => [field, object[field]])) as Pick<T, Field>
}

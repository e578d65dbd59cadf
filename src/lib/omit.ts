export function omit<T extends object, Field extends keyof T>(object: T, ...fields: readonly Field[]): Omit<T, Field> {
  const rest: Partial<T> = { ...object }
  for (const field of fields) delete rest[field]
  return rest as Omit<T, Field>
}

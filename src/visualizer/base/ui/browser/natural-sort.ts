let collator: Intl.Collator | undefined

/** Compares strings in natural order (S2 before S10). The collator is slow to create, so it is lazy. */
export const compareNatural = (a: string, b: string): number =>
  (collator ??= new Intl.Collator('en', { numeric: true })).compare(a, b)

const files = import.meta.glob<Readonly<Record<string, string>>>('../*/teaching/sandboxes/*.ts', {
  eager: true,
  query: '?algorithm=terms',
  import: 'default',
})

/** The glossary entries of all algorithms. */
export const algorithmTerms = Object.fromEntries(Object.values(files).flatMap((terms) => Object.entries(terms)))

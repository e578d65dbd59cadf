import { getSandboxSlug } from './algorithms.ts'

const files = import.meta.glob<readonly string[]>(['./sandboxes/*.ts', '!./sandboxes/*.test.ts'], {
  eager: true,
  query: '?algorithm=aliases',
  import: 'default',
})

/** The slug and the search aliases of each algorithm that has some. */
export const algorithmAliases = Object.entries(files)
  .filter(([, aliases]) => aliases.length > 0)
  .map(([file, aliases]) => [getSandboxSlug(file), aliases] as const)

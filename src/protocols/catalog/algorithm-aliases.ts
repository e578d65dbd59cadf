import { getFileName } from './file-name.ts'

const files = import.meta.glob<readonly string[]>('../*/teaching/sandboxes/*.ts', {
  eager: true,
  query: '?algorithm=aliases',
  import: 'default',
})

/** The slug and the search aliases of each algorithm that has some. */
export const algorithmAliases = Object.entries(files)
  .filter(([, aliases]) => aliases.length > 0)
  .map(([file, aliases]) => [getFileName(file), aliases] as const)

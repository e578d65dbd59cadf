const files = import.meta.glob<{ readonly id: string; readonly chapter: string }>(
  ['./scenarios/*.ts', '!./scenarios/*.test.ts'],
  { eager: true, query: '?chapter', import: 'card' },
)

/** The chapter of each scenario, by its id. It is a small part of `scenarioCards`, which not every page needs. */
export const scenarioChapters: ReadonlyMap<string, string> = new Map(
  Object.values(files).map(({ id, chapter }) => [id, chapter]),
)

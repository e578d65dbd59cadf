export interface ChapterId {
  readonly number: number
  /** Base name of the chapter's file, e.g. `5-leader-based-replication`. */
  readonly name: string
}

/** Converts per-file data, keyed by essay path, into a list sorted by chapter number. */
export const toSortedChapterList = <Data extends object>(
  files: Readonly<Record<string, Data>>,
): readonly (ChapterId & Data)[] =>
  Object.entries(files)
    .map(([path, data]) => {
      const name = path.slice('../../../content/essays/'.length, -'.md'.length)
      return { number: Number.parseInt(name, 10), name, ...data }
    })
    .toSorted((a, b) => a.number - b.number)

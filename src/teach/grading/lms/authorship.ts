/** Compares each student's answer and typed name with those of the rest of the class. */
import { groupBy } from '#engine/lib/lists.ts'
import type { SubmissionRow } from './class-submissions.ts'
import { normalizeStudentName } from './text.ts'

export interface Authorship {
  /** The classmates who gave the same answer. */
  readonly copies: readonly SubmissionRow[]
  /** The classmates whose name is in the answer. Empty if that name is also the author's. */
  readonly nameOwners: readonly SubmissionRow[]
  /** True if several answers have this name, and nothing else identifies the student. */
  readonly hasAmbiguousName: boolean
}

export function createAuthorshipCheck(rows: readonly SubmissionRow[]): (row: SubmissionRow) => Authorship {
  const byFingerprint = groupBy(rows, ({ result }) => result?.fingerprint)
  const byTypedName = groupBy(rows, getTypedName)
  const byName = groupBy(rows, ({ name }) => normalizeStudentName(name))

  return (row) => {
    const isAuthor = (other: SubmissionRow) => other === row || (row.group !== undefined && row.group === other.group)
    const named = lookUp(byName, getTypedName(row))
    return {
      copies: lookUp(byFingerprint, row.result?.fingerprint).filter((other) => !isAuthor(other)),
      nameOwners: named.some(isAuthor) ? [] : named,
      // Without an LMS, the typed name is all that identifies a student.
      hasAmbiguousName: row.id === '' && lookUp(byTypedName, getTypedName(row)).length > 1,
    }
  }
}

const getTypedName = ({ result }: SubmissionRow): string | undefined =>
  normalizeStudentName(result?.typedName ?? '') || undefined

const lookUp = (groups: ReadonlyMap<string | undefined, SubmissionRow[]>, key: string | undefined): SubmissionRow[] =>
  key === undefined ? [] : (groups.get(key) ?? [])

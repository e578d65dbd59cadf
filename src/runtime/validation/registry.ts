import type { Study } from './study.ts'

const files = import.meta.glob<Study>('./studies/*.ts', { eager: true, import: 'study' })

/** All validation studies by id (the file name), oldest source first. */
export const validationStudies: ReadonlyMap<string, Study> = new Map(
  Object.entries(files)
    .map(([file, study]) => [file.slice('./studies/'.length, -'.ts'.length), study] as const)
    .toSorted(([, a], [, b]) => a.source.year - b.source.year),
)

import type { ValidationStudy } from './study.ts'

const files = import.meta.glob<ValidationStudy>('./studies/*.ts', { eager: true, import: 'study' })

/** All validation studies by id (the file name), oldest source first. */
export const validationStudies: ReadonlyMap<string, ValidationStudy> = new Map(
  Object.entries(files)
    .map(([file, study]) => [file.slice('./studies/'.length, -'.ts'.length), study] as const)
    .toSorted(([, a], [, b]) => a.source.year - b.source.year),
)

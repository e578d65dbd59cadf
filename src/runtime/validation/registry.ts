import type { PaperReproductionStudy } from './study-types.ts'

const files = import.meta.glob<PaperReproductionStudy>('./studies/*.ts', { eager: true, import: 'study' })

/** All validation studies by id (the file name), oldest source first. */
export const validationStudies: ReadonlyMap<string, PaperReproductionStudy> = new Map(
  Object.entries(files)
    .map(([file, study]) => [file.slice('./studies/'.length, -'.ts'.length), study] as const)
    .toSorted(([, a], [, b]) => a.source.year - b.source.year),
)

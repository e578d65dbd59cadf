import type { LecturePart } from '../../runtime/lecture/lecture-schema.ts'
import { strings } from '../catalog/strings.ts'
import { getLecturePartMinutes } from './part-info.ts'

/** Returns a text such as "3 scenarios · 2 slides · 25 minutes". */
export function formatLectureLength(parts: readonly LecturePart[]): string {
  const slides = parts.filter(({ slide }) => slide).length
  return [
    ...(slides === 0 || slides < parts.length ? [strings.found({ count: parts.length - slides })] : []),
    ...(slides > 0 ? [strings.slides({ count: slides })] : []),
    strings.minutes({ count: parts.reduce((sum, part) => sum + getLecturePartMinutes(part), 0) }),
  ].join(' · ')
}

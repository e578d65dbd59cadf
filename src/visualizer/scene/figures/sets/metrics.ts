import type { SetsFigureData } from '#engine/simulator/protocol/figures/sets.ts'
import { LABEL_LINE_HEIGHT_EM } from '../../layout/label-slots.ts'
import { getStageElementSizes, isPhoneWidthStage, type StageViewport } from '../../layout/stage-sizes.ts'

/** The lengths that the layout reserves and the drawing uses, in pixels. */
export interface SetsMetrics {
  readonly fontPx: number
  readonly linePx: number
  /** The height of the sentences at the bottom. It does not depend on them, so that the nodes stay in place. */
  readonly summaryPx: number
  /** The height to leave for the sets' labels below a row. */
  readonly labelsPx: number
  /** The size of the calls in a queue. */
  readonly queuePx: number
  readonly notePx: number
  /** The height of the notes below a node. */
  readonly notesPx: number
}

/** A stage of this size, at font scale 1, has room for larger text. */
const ROOMY = { width: 760, height: 440 }
/** A stage that is lower, such as a thumbnail, has no sentences. */
const MIN_HEIGHT_FOR_SUMMARY = 270

export const countNoteLines = ({ notes }: SetsFigureData): number =>
  Math.max(0, ...[...(notes?.values() ?? [])].map((lines) => lines.length))

export function getSetsMetrics(data: SetsFigureData, box: StageViewport): SetsMetrics {
  const { width, height, scale } = box
  const { small } = getStageElementSizes(0, box)
  const isRoomy = width >= ROOMY.width * scale && height >= ROOMY.height * scale
  const fontPx = small * (isRoomy ? 1.25 : 1)
  const queuePx = fontPx * (isRoomy ? 1.6 : 1)
  const linePx = fontPx * LABEL_LINE_HEIGHT_EM
  const hasSummary = data.summary.length > 0 && height >= MIN_HEIGHT_FOR_SUMMARY * scale
  const summaryLines = hasSummary ? (isPhoneWidthStage(box) ? 3.2 : 2.8) : 0
  const notePx = data.arrangement === 'row' ? fontPx : small
  const notesPx = countNoteLines(data) * notePx * LABEL_LINE_HEIGHT_EM
  const labelsPx = (data.sets.some(({ queue }) => queue) ? 4.5 + (1.5 * queuePx) / fontPx : 3.6) * linePx
  return { fontPx, linePx, summaryPx: summaryLines * linePx, labelsPx, queuePx, notePx, notesPx }
}

/** Returns the gap between a member and its outline. Overlapping sets have different levels, so both edges show. */
export const getPadding = (radius: number, level: number): number => 3 + radius * (0.14 + 0.13 * level)

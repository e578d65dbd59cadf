import type { StaticStage } from '../../../ui/stage/render-static.ts'

/** A small picture of a stage. */
export type Thumbnail = StaticStage

/** In px, as it is drawn; it is shown as wide as there is room. */
export const thumbnail = { width: 400, height: 220 }

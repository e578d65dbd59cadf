import type { StaticStage } from '../../../ui/stage/render-static.ts'

export type Thumbnail = StaticStage

/** The size in pixels at which thumbnails are drawn. They are scaled to the available width. */
export const thumbnailSize = { width: 400, height: 220 }

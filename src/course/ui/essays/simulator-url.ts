import { toPageHref } from '#visualizer/base/ui/browser/page-url.ts'

/** Returns the URL that opens a figure in the simulator, which uses `chapter` to verify the figure's text. */
export const getFigureSimulatorUrl = (chapter: string | undefined): string =>
  toPageHref(chapter === undefined ? '/simulator/' : `/simulator/?figure-of=${chapter}`)

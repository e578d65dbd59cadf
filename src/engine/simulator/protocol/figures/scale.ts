import type { Headline } from './headline.ts'

/** Tracks on a common scale, beside the graph. */
export interface ScaleData {
  readonly headline: Headline
  readonly tracks: readonly ScaleTrack[]
  /** The values that the scale must include. Default: 0 to 1. */
  readonly domain?: readonly [min: number, max: number]
  /** Labels a value on the axis. Default: there is no axis. */
  readonly formatTick?: (value: number) => string
  /** True if the tracks show the nodes' clocks, so that the graph need not repeat them. */
  readonly showsClocks?: boolean
  /** A line across all tracks, such as an average. */
  readonly reference?: { readonly at: number; readonly label: string } | undefined
}

export interface ScaleTrack {
  /** The name by which a caption's `eye.marks` highlights the track. The headline's is `headline`. */
  readonly key: string
  readonly name: string
  /** The text at the end of the track. */
  readonly text?: string
  /** An `outage` is drawn over the other bars. */
  readonly bars: readonly { readonly from: number; readonly to: number; readonly isOutage?: boolean }[]
  /** The current value. */
  readonly point?: number
  /** An arrow, such as the adjustment of a clock. */
  readonly move?: ScaleMove | undefined
}

export interface ScaleMove {
  readonly from: number
  readonly to: number
  readonly label: string
  readonly isOutlier: boolean
}

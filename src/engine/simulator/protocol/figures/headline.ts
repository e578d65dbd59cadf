/** The number or word that sums up a figure. */
export interface Headline {
  readonly text: string
  /** The lines below it, most important first. A small figure leaves out the last ones. */
  readonly notes: readonly string[]
}

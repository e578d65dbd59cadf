/** One entry of a topic's file. `README.md` describes the fields. */
export interface WrittenQuestion {
  readonly id: string
  readonly question: string
  readonly answer: readonly string[]
  readonly points: readonly string[]
  readonly run?: string
  readonly shows?: string
}

/** One entry of a topic's file. `README.md` describes the fields. */
export interface RecallQuestion {
  readonly id: string
  readonly replaces?: string
  readonly question: string
  readonly right: string
  readonly why: string
  readonly wrong: readonly { readonly answer: string; readonly why: string }[]
  readonly scenario?: string
  readonly variant?: string
}

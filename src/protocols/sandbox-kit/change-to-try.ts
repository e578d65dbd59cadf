export type ChangeAnswer = 'unsafe' | 'stalls' | 'correct'

/** An exam question that changes an algorithm's code. */
export interface ChangeToTry {
  readonly title: string
  readonly question: string
  /** Each `before` occurs once in the original's code. */
  readonly replacements: readonly (readonly [before: string, after: string])[]
  readonly answer: ChangeAnswer
  readonly reason: string
}

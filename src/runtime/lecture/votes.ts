import { inputLimits } from '../../core/engine/input-limits.ts'
import type { Lecture, Part, Votes } from './lecture.ts'

/** What a hall has answered, kept with the lecture's parts to be compared another year. */

export const withoutVotes = (lecture: Lecture): Lecture => ({
  ...lecture,
  parts: lecture.parts.map((part) => {
    const { votes: _, ...rest } = part
    return rest
  }),
})

/** In place of what was saved of the same question on the same day; where a part has too many, the oldest go. */
export function withVotes(part: Part, votes: readonly Votes[]): Part {
  const isReplaced = (old: Votes) => votes.some(({ day, question }) => day === old.day && question === old.question)
  const all = [...(part.votes ?? []).filter((old) => !isReplaced(old)), ...votes]
  return all.length === 0 ? part : { ...part, votes: all.slice(-inputLimits.shortListItems) }
}

/** Latest first. */
export const votesOn = (part: Part | undefined, question: number): readonly Votes[] =>
  (part?.votes ?? []).filter((each) => each.question === question).toSorted((a, b) => b.day - a.day)

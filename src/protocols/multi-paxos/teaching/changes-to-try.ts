import type { ChangeToTry } from '#protocols/sandbox-kit/change-to-try.ts'

export const changesToTry: readonly ChangeToTry[] = [
  {
    title: 'A new leader recovers only its own log',
    question:
      'Suppose that a new leader learns the chosen slots from the promises. For every other slot, it proposes only a value that it has accepted itself.',
    replacements: [
      [
        'for (const entry of this.promises.flatMap(({ entries }) => entries))',
        'for (const entry of this.promises[0].entries)',
      ],
    ],
    answer: 'unsafe',
    reason:
      'A value can be chosen although neither the new leader has accepted it nor any promise reports it as chosen. The new leader then gets a second value chosen for that slot.',
  },
]

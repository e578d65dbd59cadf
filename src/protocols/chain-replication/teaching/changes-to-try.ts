import type { ChangeToTry } from '#protocols/sandbox-kit/change-to-try.ts'

export const changesToTry: readonly ChangeToTry[] = [
  {
    title: 'The head acknowledges a write at once',
    question:
      'Suppose that the head responds to the client as soon as it has stored an update, and then forwards the update as before.',
    replacements: [
      [
        '    if (!existing) return this.propagate(',
        "    if (!existing) this.send(client, { type: 'response', id, outcome: 'ok' })\n    if (!existing) return this.propagate(",
      ],
    ],
    answer: 'unsafe',
    reason:
      'The tail answers reads, and may not have the acknowledged update yet. If the head crashes before it forwards the update, the update is lost.',
  },
]

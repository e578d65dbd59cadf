import type { ChangeToTry } from '#protocols/sandbox-kit/change-to-try.ts'

export const changesToTry: readonly ChangeToTry[] = [
  {
    title: 'A participant aborts after a restart',
    question:
      'Suppose that a participant restarts with a yes vote on disk. Instead of asking for the decision, it aborts and sends Abort to the other participants.',
    replacements: [
      [
        'recoverInDoubt() {\n    this.askForDecision()',
        `recoverInDoubt() {
    const { txn, others } = this.prepared
    for (const bank of others) this.send(bank, { type: 'verdict', txn, commit: false })
    this.finish(false)`,
      ],
      ["target: 'inDoubt', actions: 'recoverInDoubt'", "target: 'free', actions: 'recoverInDoubt'"],
    ],
    answer: 'unsafe',
    reason:
      'The coordinator may have received all the yes votes and committed. After voting yes, a participant must not decide on its own.',
  },
]

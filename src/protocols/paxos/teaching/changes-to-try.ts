import type { ChangeToTry } from '#protocols/sandbox-kit/change-to-try.ts'

export const changesToTry: readonly ChangeToTry[] = [
  {
    title: 'The proposer adopts the last reported value',
    question:
      'Suppose that several promises report an accepted proposal. The proposer takes the value from the last of these promises, instead of the value with the highest number.',
    replacements: [['reported.toSorted((a, b) => b.n - a.n).at(0)', 'reported.at(-1)']],
    answer: 'unsafe',
    reason:
      'A proposal with a lower number may have a value that was never chosen. If the proposer adopts that value after another value was chosen, two values are chosen.',
  },
  {
    title: 'An acceptor answers every Prepare with a promise',
    question:
      'Suppose that an acceptor replies with a promise even if it has already promised a higher number. It still keeps the highest number that it has promised.',
    replacements: [
      [
        '    const { accepted } = this.disk\n    if (!this.admit(from, n)) return\n',
        '    const { accepted } = this.disk\n',
      ],
    ],
    answer: 'correct',
    reason:
      'The acceptor still rejects the Accept with the lower number. The proposer only finds out later that its number is too low.',
  },
  {
    title: 'Acceptances count across proposal numbers',
    question:
      'Suppose that a proposer retries with the same value and keeps its earlier acceptances. A value counts as chosen once a majority has accepted it, under any numbers.',
    replacements: [
      ['  acceptedBy = []\n', '  acceptedBy = []\n  sentValue = null\n'],
      ['    this.acceptedBy = []\n', ''],
      [
        'this.acceptedBy = acceptsLocally ? [this.self] : []',
        `const earlier = this.sentValue === proposal.value ? this.acceptedBy : []
    this.sentValue = proposal.value
    this.acceptedBy = acceptsLocally ? [...new Set([...earlier, this.self])] : earlier`,
      ],
    ],
    answer: 'unsafe',
    reason:
      'A later proposer adopts the reported value with the highest number. That can be another value, whose number lies between the numbers of the two acceptances. A majority must accept the same proposal.',
  },
]

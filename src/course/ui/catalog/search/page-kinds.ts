import type { SitePage } from '#visualizer/base/ui/components/top-level-pages.ts'

export type PageKind = SitePage['kind'] | 'handout' | 'worksheet'

/** The groups of results, in their default order, with the kinds of pages in each. */
export const groupKinds = {
  algorithms: ['algorithm'],
  notes: ['notes', 'handout'],
  worksheets: ['worksheet'],
  questions: ['question'],
  scenarios: ['scenario'],
  chapters: ['chapter', 'essay'],
  tools: ['section', 'tool'],
  challenges: ['challenge'],
} as const satisfies Record<string, readonly PageKind[]>

/** The words with which a query asks for certain kinds of pages, as in "Raft sandbox". */
export const kindWords: readonly (readonly [words: string, kinds: readonly PageKind[]])[] = [
  ['sandbox playground experiment interactive', ['algorithm']],
  ['simulator simulation simulate visualization visualizer visualize animation demo', ['algorithm', 'scenario']],
  ['scenario lesson tutorial walkthrough watch', ['scenario']],
  ['notes revision revise summary definition handout cheatsheet', ['notes', 'handout']],
  ['worksheet solver calculator', ['worksheet']],
  ['practice practise question quiz exam flashcard mcq', ['question']],
  ['exercise homework', ['question', 'worksheet']],
  ['challenge lab coding programming implement', ['challenge']],
  ['chapter', ['chapter', 'essay']],
]

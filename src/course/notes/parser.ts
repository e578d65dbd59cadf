import { Lexer, type MarkedToken } from 'marked'

/** Parses a topic's revision notes. `src/course/notes/text/README.md` describes the format. */

/** An error in a topic's notes. The message starts with the file and the line. */
export class NotesError extends Error {
  constructor(topicId: string, line: number, problem: string) {
    super(`src/course/notes/text/${topicId}.md:${line}: ${problem}`)
    this.name = 'NotesError'
  }
}

/** A heading and its list in a `guarantees` block. `holds` is undefined for the assumptions of the model. */
export interface GuaranteeGroup {
  readonly markdown: string
  readonly holds: boolean | undefined
}

type BlockContent =
  | { readonly kind: 'text'; readonly token: MarkedToken }
  | { readonly kind: 'figure'; readonly target: string; readonly atMs: number; readonly caption: string }
  | { readonly kind: 'case'; readonly text: string; readonly caption: string }
  | { readonly kind: 'guarantees'; readonly groups: readonly GuaranteeGroup[] }
  | { readonly kind: 'costs'; readonly slugs: readonly string[] }
  | { readonly kind: 'algorithm'; readonly slug: string | undefined; readonly lines: readonly string[] }

/** A paragraph, list, table or fenced block. `line` is its first line in the file, counted from 1. */
export type NotesBlock = BlockContent & { readonly line: number; readonly source: string }
export type FigureBlock = Extract<NotesBlock, { kind: 'figure' | 'case' }>

interface NotesSection {
  readonly heading: string
  readonly line: number
  readonly blocks: NotesBlock[]
}

export interface Notes {
  readonly opening: readonly NotesBlock[]
  readonly figure: FigureBlock
  readonly sections: readonly NotesSection[]
}

const MAX_ALGORITHM_LINES = 15
const MAX_ALGORITHM_COLUMNS = 72
/** Ten lines on a laptop. A formula counts as one word. */
const MAX_PROOF_WORDS = 150

export const MODEL_HEADING = 'System model and guarantees'

/** The sections in order, each with its possible headings and a test that returns what is wrong with its blocks. */
const sectionRules: readonly { headings: string[]; findProblem?(blocks: NotesBlock[]): string | false }[] = [
  {
    headings: ['Definitions'],
    findProblem: (blocks) => !isBoldList(blocks) && 'Write a list in which each item starts with its term in bold.',
  },
  { headings: [MODEL_HEADING] },
  {
    headings: ['Algorithm'],
    findProblem(blocks) {
      const { length } = blocks.flatMap((block) => (block.kind === 'algorithm' ? block.lines.filter(Boolean) : []))
      const isValid = length > 0 && length <= MAX_ALGORITHM_LINES
      return !isValid && `The algorithm has ${length} lines. Write 1 to ${MAX_ALGORITHM_LINES} in an “algorithm” block.`
    },
  },
  { headings: ['Costs and alternatives'] },
  {
    headings: ['Why it is correct', 'Why it is impossible'],
    findProblem(blocks) {
      const { length } = blocks.flatMap(({ source }) => source.match(/(?:\$[^$]+\$|\S)+/g) ?? [])
      return length > MAX_PROOF_WORDS && `The proof has ${length} words. Shorten it to ${MAX_PROOF_WORDS}.`
    },
  },
  {
    headings: ['Common mistakes'],
    findProblem: (blocks) =>
      (getListItems(blocks).length !== 3 || !isBoldList(blocks)) &&
      'Write a list of three items, each of which starts with its mistake in bold.',
  },
  {
    headings: ['Sources'],
    findProblem: (blocks) => getListItems(blocks).length === 0 && 'Write a list of the sources.',
  },
]

const getListItems = (blocks: readonly NotesBlock[]) =>
  blocks.flatMap((block) => (block.kind === 'text' && block.token.type === 'list' ? block.token.items : []))

function isBoldList(blocks: readonly NotesBlock[]): boolean {
  const items = getListItems(blocks)
  return items.length > 0 && items.every(({ text }) => text.startsWith('**'))
}

export const countLineBreaks = (text: string): number => text.split('\n').length - 1

/** Checks the structure, but not the links, formulas and runs. Throws `NotesError`. */
export function parseNotes(topicId: string, markdown: string): Notes {
  const [start, ...sections] = splitSections(topicId, markdown)
  const opening = start.blocks.slice(0, -1)
  const figure = start.blocks.at(-1)
  if (opening[0]?.kind !== 'text' || (figure?.kind !== 'figure' && figure?.kind !== 'case'))
    throw new NotesError(topicId, 1, 'Start with a paragraph, followed by a “figure” or “case” block.')
  for (const [i, rule] of sectionRules.entries()) {
    const { heading = '', line = countLineBreaks(markdown), blocks = [] } = sections[i] ?? {}
    const problem = rule.headings.includes(heading)
      ? blocks.length === 0
        ? 'This section is empty.'
        : rule.findProblem?.(blocks)
      : `Expected the heading “## ${rule.headings.join('” or “## ')}”.`
    if (problem) throw new NotesError(topicId, line, problem)
  }
  const extra = sections[sectionRules.length]
  if (extra) throw new NotesError(topicId, extra.line, 'No section may follow the sources.')
  return { opening, figure, sections }
}

/** Returns the blocks before the first heading, and then the sections. */
function splitSections(topicId: string, markdown: string): [NotesSection, ...NotesSection[]] {
  const sections: [NotesSection, ...NotesSection[]] = [{ heading: '', line: 1, blocks: [] }]
  let line = 1
  for (const token of Lexer.lex(markdown) as MarkedToken[]) {
    if (token.type === 'heading') {
      if (token.depth !== 2) throw new NotesError(topicId, line, 'A heading must start with “##”.')
      sections.push({ heading: token.text, line, blocks: [] })
    } else if (token.type !== 'space') {
      const content =
        token.type === 'code' ? parseFence(token.lang ?? '', token.text) : ({ kind: 'text', token } as const)
      if (typeof content === 'string') throw new NotesError(topicId, line, content)
      sections.at(-1)?.blocks.push({ ...content, line, source: token.raw })
    }
    line += countLineBreaks(token.raw)
  }
  return sections
}

/** Returns the content of a `guarantees` block, or what is wrong with it. */
function parseGuarantees(body: string): BlockContent | string {
  const groups: GuaranteeGroup[] = []
  for (const markdown of body.split('\n\n')) {
    const [, keyword] = /^(Model|Safety|Liveness|Guaranteed|Not guaranteed)\b.*\n- /.exec(markdown) ?? []
    if (!keyword)
      return `Found “${markdown.split('\n')[0]}”. Expected a line that starts with Model, Safety, Liveness, Guaranteed or Not guaranteed, and a list directly below it.`

    groups.push({ markdown, holds: keyword === 'Model' ? undefined : keyword !== 'Not guaranteed' })
  }

  return { kind: 'guarantees', groups }
}

/** Returns the content of a fenced block, or what is wrong with it. */
function parseFence(info: string, body: string): BlockContent | string {
  const [kind, ...words] = info.split(/\s+/)
  switch (kind) {
    case 'figure': {
      const [target = '', time = ''] = words
      return words.length === 2 && /^\d+(\.\d+)?$/.test(time) && body.trim()
        ? { kind, target, atMs: Number(time), caption: body }
        : 'Name a run and a time in ms, as in “figure sandbox:bully 80”, and write the caption below.'
    }
    case 'case': {
      const [text, caption, ...more] = body.split('\n---\n')
      return text && caption && more.length + words.length === 0
        ? { kind, text, caption }
        : 'Write the case, a line with “---”, and the caption.'
    }
    case 'guarantees':
      return words.length > 0 ? 'A “guarantees” block has no arguments. Remove them.' : parseGuarantees(body)
    case 'costs':
      return words.length > 0 && body.trim() === ''
        ? { kind, slugs: words }
        : 'Name the sandboxes, as in “costs bully”, and leave the block empty.'
    case 'algorithm': {
      const lines = body.split('\n')
      const tooLong = lines.find(({ length }) => length > MAX_ALGORITHM_COLUMNS)
      if (tooLong) return `Shorten “${tooLong.trim()}” to ${MAX_ALGORITHM_COLUMNS} columns.`
      return words.length > 1 ? 'An “algorithm” block names at most one sandbox.' : { kind, slug: words[0], lines }
    }
    default:
      return `Found the block “${info}”. Expected figure, case, guarantees, costs or algorithm.`
  }
}

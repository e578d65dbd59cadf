import { Lexer, type MarkedToken, type Token } from 'marked'
import { inputLimits } from '../../../core/engine/input-limits.ts'
import { coverOf } from '../cover.ts'
import { EssayError } from '../error.ts'
import { plainText } from '../essay.ts'
import type { Block, Essay, Handle, Link, Section, Words } from '../essay.ts'
import type { Figure } from '../figure.ts'
import { dialText, startOf } from '../setting.ts'
import { readFigure, type ReadFigure } from './read-figure.ts'
import { breaksIn, cannotShow, readWords, type Place } from './read-words.ts'

/** A handle or a link, and the line in which it stands. */
export interface Found {
  readonly mark: Handle | Link
  readonly line: number
}

interface ReadEssay {
  readonly essay: Essay
  readonly links: readonly Found[]
  /** Of a path in a figure's block. */
  readonly lineOf: (figure: Figure, path: string) => number
}

/** What stands between two empty lines. */
interface Piece extends Partial<ReadFigure> {
  readonly token: MarkedToken
  readonly line: number
  /** How many pieces stand before it; and how many headings. */
  readonly place: number
  readonly section: number
}

/**
 * A chapter's Markdown as an essay, with all of its links and their lines. Nothing is played: `openEssay` also finds what only the
 * scenarios can tell. Throws an `EssayError` for the first thing that is wrong.
 */
export function readEssay(markdown: string): ReadEssay {
  const [first, second, ...pieces] = piecesOf(markdown)
  const withFigures = pieces.filter(({ figure }) => figure)
  const tooMany = withFigures[inputLimits.essayFigures]
  if (tooMany) throw new EssayError(tooMany.line, `an essay has at most ${inputLimits.essayFigures} figures.`)
  const links: Found[] = []
  const placeOf = (piece: Piece): Place => ({
    line: piece.line,
    figures: nearestTo(piece, withFigures),
    found: (mark, line) => links.push({ mark, line }),
  })
  if (first?.token.type !== 'heading' || first.token.depth !== 1) {
    throw new EssayError(first?.line ?? 1, 'an essay begins with its title, such as “# Time”.')
  }
  if (second?.token.type !== 'paragraph') {
    throw new EssayError(second?.line ?? first.line, 'under its title an essay asks its question, in a paragraph.')
  }
  const title = plainText(readWords(first.token.tokens, placeOf(first)))
  const question = plainText(readWords(second.token.tokens, placeOf(second)))
  const { sections, doors } = withDoors(sectionsOf(pieces, placeOf))
  const figures = figuresOf(pieces, links)
  const lineOf = ({ line }: Figure, path: string): number =>
    pieces.find((piece) => piece.line === line)?.lineOf?.(path) ?? line
  const { minutes } = coverOf(markdown)
  return { essay: { title, question, minutes, sections, doors, figures }, links, lineOf }
}

function piecesOf(markdown: string): readonly Piece[] {
  const text = markdown.replace(/^\uFEFF/, '').replaceAll(/\r\n?/g, '\n')
  refuseTooMuch(text)
  let [from, line, place, section] = [0, 1, 0, 0]
  return Lexer.lex(text).flatMap((each) => {
    const token = each as MarkedToken
    if (token.type === 'space' || token.type === 'def') return []
    // The lexer leaves out what a file defines twice, so each piece is looked for.
    const start = Math.max(from, text.indexOf(token.raw.split('\n', 1)[0] ?? '', from))
    const startLine = line + breaksIn(text.slice(from, start))
    ;[from, line] = [start + token.raw.length, startLine + breaksIn(token.raw)]
    if (token.type === 'heading') section += 1
    const [kind, ...name] = token.type === 'code' ? (token.lang ?? '').split(' ') : []
    const isFigure = token.type === 'code' && kind === 'figure'
    return [
      {
        token,
        line: startLine,
        place: place++,
        section,
        ...(isFigure && readFigure(name.join(' '), token.text, startLine)),
      },
    ]
  })
}

const STRESSES_MOST = 300

/** The time that Markdown takes grows faster than the length of a paragraph, and its depth fills the stack. */
function refuseTooMuch(text: string): void {
  if (text.length > inputLimits.essayChars) {
    const line = 1 + breaksIn(text.slice(0, inputLimits.essayChars))
    throw new EssayError(line, `an essay has at most ${inputLimits.essayChars} characters. Begin another one here.`)
  }
  let [length, stresses] = [0, 0]
  for (const [i, line] of text.split('\n').entries()) {
    length = line.trim() === '' ? 0 : length + line.length + 1
    stresses = length === 0 ? 0 : stresses + line.replaceAll(/[^*_]/g, '').length
    if (stresses > STRESSES_MOST) {
      throw new EssayError(i + 1, `there are more than ${STRESSES_MOST} of * and _ without an empty line. Add one.`)
    }
    if (length > inputLimits.paragraphChars) {
      throw new EssayError(
        i + 1,
        `there are more than ${inputLimits.paragraphChars} characters without an empty line. Add one.`,
      )
    }
    if (/^(?:\s*(?:>|[-*+]\s|\d+[.)]\s)){9}/.test(line)) {
      throw new EssayError(i + 1, 'lists and quotations cannot stand inside each other.')
    }
  }
}

/** Those of its own section come first. */
function nearestTo({ place, section }: Piece, withFigures: readonly Piece[]): readonly Figure[] {
  const isElsewhere = (other: Piece): number => Number(other.section !== section)
  const far = (other: Piece): number => Math.abs(other.place - place)
  return withFigures
    .toSorted((a, b) => isElsewhere(a) - isElsewhere(b) || far(a) - far(b))
    .flatMap(({ figure }) => figure ?? [])
}

function sectionsOf(pieces: readonly Piece[], placeOf: (piece: Piece) => Place): readonly Section[] {
  const sections: { heading?: string; blocks: Block[] }[] = [{ blocks: [] }]
  for (const piece of pieces) {
    const { token, line, figure } = piece
    if (token.type !== 'heading') {
      sections.at(-1)?.blocks.push(figure ? { is: 'figure', figure: figure.name } : blockOf(token, placeOf(piece)))
    } else if (token.depth === 2) {
      sections.push({ heading: plainText(readWords(token.tokens, placeOf(piece))), blocks: [] })
    } else throw new EssayError(line, 'after the title, every heading begins with “## ”.')
  }
  return sections
}

function blockOf(token: MarkedToken, place: Place): Block {
  if (token.type === 'paragraph') return { is: 'paragraph', words: readWords(token.tokens, place) }
  if (token.type === 'blockquote') return { is: 'rule', words: wordsWithin(token.tokens, place) }
  if (token.type === 'code') return { is: 'code', text: token.text }
  if (token.type !== 'list') throw cannotShow(token, place.line)
  let { line } = place
  const items = token.items.map(({ tokens, raw }) => {
    const words = wordsWithin(tokens, { ...place, line })
    line += breaksIn(raw)
    return words
  })
  return { is: 'list', isOrdered: token.ordered, items }
}

/** Of a quotation or an item: its paragraphs run on. */
function wordsWithin(tokens: readonly Token[], place: Place): Words {
  const inline = tokens.map((token) => {
    if (token.type === 'space') return { type: 'br', raw: token.raw }
    return token.type === 'paragraph' ? { ...token, type: 'text' } : token
  })
  return readWords(inline, place)
}

/** A last paragraph of nothing but links is the essay's doors. */
function withDoors(sections: readonly Section[]): Pick<Essay, 'sections' | 'doors'> {
  const last = sections.at(-1)
  const block = last?.blocks.at(-1)
  if (!last || block?.is !== 'paragraph') return { sections, doors: [] }
  const marks = block.words.filter((each) => typeof each !== 'string' || /[^\s·]/.test(each))
  const doors = marks.filter((each): each is Link => typeof each !== 'string' && isLink(each.is))
  if (doors.length < marks.length) return { sections, doors: [] }
  return { sections: [...sections.slice(0, -1), { ...last, blocks: last.blocks.slice(0, -1) }], doors }
}

const isLink = (kind: string): boolean => kind === 'essay' || kind === 'scenario' || kind === 'web'

function figuresOf(pieces: readonly Piece[], links: readonly Found[]): readonly Figure[] {
  const figures = pieces.flatMap(({ figure }) => figure ?? [])
  return figures.map((figure, i) => {
    if (figures.findIndex(({ name }) => name === figure.name) < i) {
      throw new EssayError(
        figure.line,
        `an earlier figure is called “${figure.name}”, too. Give this one another name.`,
      )
    }
    return withWritten(figure, links)
  })
}

/** The words of a number have to say what it starts at, since the figure plays that. */
function withWritten(figure: Figure, links: readonly Found[]): Figure {
  const numbers = links.flatMap(({ mark, line }) =>
    mark.is === 'number' && mark.figure === figure.name
      ? [{ name: mark.number, text: plainText(mark.words), line }]
      : [],
  )
  const made = { ...figure, written: Object.fromEntries(numbers.map(({ name, text }) => [name, text])) }
  for (const { name, text, line } of numbers) {
    const starts = dialText(made, name, Number(startOf(figure)[name]))
    if (starts !== text) {
      throw new EssayError(
        line,
        `the number “${name}” starts at “${starts}”, and the link says “${text}”. Change one of them.`,
      )
    }
  }
  return made
}

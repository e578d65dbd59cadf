import * as v from 'valibot'
import type { MarkedToken, Token } from 'marked'
import { formatChoices } from '../../../core/engine/errors.ts'
import { EssayError } from '../error.ts'
import type { Handle, Inline, Link, Words } from '../essay.ts'
import type { Figure } from '../figure.ts'

/** Where some words stand. */
export interface Place {
  readonly line: number
  /** Of stress and links around them. Left out: none. */
  readonly depth?: number
  /** The nearest first. */
  readonly figures: readonly Figure[]
  /** Is told of each handle and link, with its line. */
  readonly found: (mark: Handle | Link, line: number) => void
}

const DEEPEST = 8

export const breaksIn = (text: string): number => text.split('\n').length - 1

/** Markdown within a paragraph. Throws an `EssayError` for what an essay cannot show, and for a link that no figure knows. */
export function readWords(tokens: readonly Token[], place: Place): Words {
  let { line } = place
  const depth = (place.depth ?? 0) + 1
  if (depth > DEEPEST) throw new EssayError(line, 'too many stressed words and links stand inside each other.')
  return tokens.flatMap((token) => {
    const words = readToken(token as MarkedToken, { ...place, line, depth })
    line += breaksIn(token.raw)
    return words
  })
}

function readToken(token: MarkedToken, place: Place): readonly Inline[] {
  if (token.type === 'text') return token.tokens ? readWords(token.tokens, place) : [shownText(token.text, place)]
  if (token.type === 'escape') return [token.text]
  if (token.type === 'br') return [' ']
  if (token.type === 'codespan') return [{ is: 'code', words: [token.text] }]
  if (token.type === 'em' || token.type === 'strong') {
    return [{ is: token.type, words: readWords(token.tokens, place) }]
  }
  if (token.type !== 'link') throw cannotShow(token, place.line)
  const words = readWords(token.tokens, place)
  const mark = linkTo(token.href, words) ?? handleFor(token.href, words, place)
  place.found(mark, place.line)
  return [mark]
}

const NOT_SHOWN: Readonly<Record<string, string>> = {
  html: 'HTML',
  image: 'images',
  table: 'tables',
  hr: 'lines across the page',
  del: 'words that are struck out',
  checkbox: 'boxes to tick',
}

export const cannotShow = ({ type }: Token, line: number): EssayError =>
  new EssayError(
    line,
    `an essay shows no ${NOT_SHOWN[type] ?? `${type} in this place`}. It is made of headings, paragraphs, simple lists, quotations, code and figures.`,
  )

/** What Markdown leaves as text where an author has meant more. */
function shownText(text: string, { line }: Place): string {
  const broken = /\]\((?:act|set|node|essay):/.exec(text)
  if (broken) {
    throw new EssayError(line + breaksIn(text.slice(0, broken.index)), 'a name in a link has to be one word.')
  }
  const entity = /&#?\w{2,8};/.exec(text)
  if (entity) {
    const where = line + breaksIn(text.slice(0, entity.index))
    throw new EssayError(where, `“${entity[0]}” is HTML. Write the character itself.`)
  }
  return text.replaceAll('\n', ' ')
}

const webUrlSchema = v.pipe(v.string(), v.regex(/^https?:\/\/[^\s/]/), v.url())

function linkTo(href: string, words: Words): Link | undefined {
  const [, chapter] = /^essay:(\d{1,2})$/.exec(href) ?? []
  if (chapter) return { is: 'essay', chapter: Number(chapter), words }
  const [, scenario, variant] = /^\?scenario=(\w+)(?:&variant=([\w-]+))?$/.exec(href) ?? []
  if (scenario) return { is: 'scenario', scenario, ...(variant && { variant }), words }
  return v.is(webUrlSchema, href) ? { is: 'web', address: href, words } : undefined
}

/** A link belongs to the nearest figure that knows its name; which nodes a figure has, only its scenario can tell. */
function handleFor(href: string, words: Words, { line, figures }: Place): Handle {
  const [, kind, name = '', option] = /^(act|set|node):([\w-]+)(?:=(\w+))?$/.exec(href) ?? []
  const nearest = (what: string, namesOf: (figure: Figure) => readonly string[], wanted = name): string => {
    const figure = figures.find((each) => namesOf(each).includes(wanted))
    if (figure) return figure.name
    const known = figures[0] ? ` The nearest has ${formatChoices(namesOf(figures[0]))}.` : ''
    throw new EssayError(line, `no figure has the ${what} “${wanted}”.${known}`)
  }
  if (kind === 'set' && option) {
    const figure = nearest('choice', optionsOf, `${name}=${option}`)
    return { is: 'choice', figure, choice: name, option, words }
  }
  if (kind === 'set') {
    return {
      is: 'number',
      figure: nearest('number', (each) => Object.keys(each.numbers)),
      number: name,
      words,
    }
  }
  if (kind === 'act' && !option) {
    return { is: 'act', figure: nearest('act', (each) => Object.keys(each.acts)), act: name, words }
  }
  if (kind === 'node' && !option) return { is: 'node', figure: nearest('node', () => [name]), node: name, words }
  throw new EssayError(
    line,
    `the link “${href.slice(0, 60)}” leads nowhere. Write act:name, set:name, set:name=option, node:id, essay:5, ?scenario=E3 or https://….`,
  )
}

const optionsOf = ({ choices }: Figure): readonly string[] =>
  Object.entries(choices).flatMap(([name, { of }]) => Object.keys(of).map((option) => `${name}=${option}`))

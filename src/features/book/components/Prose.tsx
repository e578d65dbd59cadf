import { use, type ReactNode } from 'react'
import {
  plainText,
  type EssayBlock,
  type FigureHandle,
  type InlineNode,
  type LinkNode,
  type RichText,
} from '../../../view-model/essay/essay.ts'
import { formatControlValue, getControlValues } from '../../../view-model/essay/figure-settings.ts'
import { AroundContext, type Around } from './around.ts'
import { LinkHost } from '../../../ui/components/LinkHost.tsx'

/* oxlint-disable react/no-array-index-key -- an essay is rendered once, and nothing in it moves */

export function Prose({ heading, blocks }: { heading?: string | undefined; blocks: readonly EssayBlock[] }) {
  if (heading === undefined && blocks.length === 0) return null
  return (
    <div className="essay-prose">
      {heading !== undefined && <h2>{heading}</h2>}
      {blocks.map((block, i) => (
        <OneBlock key={i} block={block} />
      ))}
    </div>
  )
}

function OneBlock({ block }: { block: EssayBlock }) {
  if (block.is === 'figure') return null
  if (block.is === 'code') return <pre>{block.text}</pre>
  if (block.is === 'list') {
    const List = block.isOrdered ? 'ol' : 'ul'
    return (
      <List>
        {block.items.map((words, i) => (
          <li key={i}>
            <Said words={words} />
          </li>
        ))}
      </List>
    )
  }
  const Tag = block.is === 'rule' ? 'blockquote' : 'p'
  return (
    <Tag>
      <Said words={block.words} />
    </Tag>
  )
}

export const Said = ({ words }: { words: RichText }): ReactNode =>
  words.map((each, i) => <Marked key={i} inline={each} />)

function Marked({ inline }: { inline: InlineNode }): ReactNode {
  const around = use(AroundContext)
  if (typeof inline === 'string') return unparted(inline)
  const words = <Said words={inline.words} />
  if ('figure' in inline) return <Handled handle={inline}>{words}</Handled>
  if (inline.is === 'web') {
    // An inline block has its own text direction, so no override in the essay can move the host away from its link.
    return (
      <span style={{ display: 'inline-block' }}>
        <a href={inline.url}>
          <bdi>{words}</bdi>
        </a>{' '}
        (<LinkHost url={inline.url} />)
      </span>
    )
  }
  if (inline.is === 'essay' || inline.is === 'scenario') return <a href={addressOf(inline, around)}>{words}</a>
  return <inline.is>{words}</inline.is>
}

/** No line ends between a number and its unit. */
const unparted = (text: string): string => text.replaceAll(/(?<=\d) (?=(?:m?s|%)(?!\p{L}))/gu, '\u00A0')

/** In letters. Longer ones would leave a hole in a phone's line. */
const LONGEST_UNBROKEN = 22

/** Words like all others, until the script gives them their roles. */
function Handled({ handle, children }: { handle: FigureHandle; children: ReactNode }) {
  const figure = use(AroundContext).figures.find(({ name }) => name === handle.figure)
  const dial = handle.is === 'number' ? figure?.numbers[handle.number] : undefined
  const own = {
    'data-of': handle.figure,
    ...(plainText(handle.words).length <= LONGEST_UNBROKEN && { 'data-short': '' }),
    ...(handle.is === 'act' && { 'data-act': handle.act }),
    ...(handle.is === 'node' && { 'data-node': handle.node }),
    ...(handle.is === 'choice' && { 'data-choice': handle.choice, 'data-option': handle.option }),
  }
  if (handle.is !== 'number' || !figure || !dial) return <span {...own}>{children}</span>
  return (
    <span {...own} data-number={handle.number}>
      <span
        data-widest={longestOf(getControlValues(dial).map((value) => formatControlValue(figure, handle.number, value)))}
      >
        {children}
      </span>
    </span>
  )
}

export const longestOf = (texts: readonly string[]): string =>
  texts.reduce((longest, text) => (text.length > longest.length ? text : longest), '')

export function addressOf(link: LinkNode, { addresses, covers }: Around): string {
  if (link.is === 'web') return link.url
  if (link.is === 'essay') {
    const cover = covers.find(({ number }) => number === link.chapter)
    return cover ? addresses.chapter(cover) : addresses.contents
  }
  const { scenario, variant } = link
  return `${addresses.lab}?${new URLSearchParams({ scenario, ...(variant !== undefined && { variant }) }).toString()}`
}

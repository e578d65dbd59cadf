import type { ReactNode } from 'react'
import { Lexer, type MarkedToken, type Token } from 'marked'
import { EssayError } from '../../../../view-model/essay/error.ts'
import { parseInlineMarkdown } from '../../../../view-model/essay/parser/inline.ts'
import { EssayRichText } from './EssayProse.tsx'
import './markdown-text.css'

/* oxlint-disable react/no-array-index-key -- the blocks have no state */

const MAX_LIST_DEPTH = 3

/**
 * Renders short, untrusted Markdown with the inline syntax of essays. Everything else, such as HTML and images, is
 * shown as typed. With `keepsLineBreaks`, a single newline starts a new line.
 */
export const MarkdownText = ({ text, keepsLineBreaks = false }: { text: string; keepsLineBreaks?: boolean }) => (
  <div className="markdown-text">{renderTokens(new Lexer({ gfm: true, breaks: keepsLineBreaks }).lex(text), 0)}</div>
)

const renderTokens = (tokens: readonly Token[], depth: number): ReactNode =>
  tokens.map((token, index) => <Block key={index} token={token as MarkedToken} depth={depth} />)

function Block({ token, depth }: { token: MarkedToken; depth: number }): ReactNode {
  if (token.type === 'space') return null
  if (token.type === 'code') return <pre translate="no">{token.text}</pre>
  if (token.type === 'heading') return <h2>{renderInline(token.tokens)}</h2>
  if (token.type === 'paragraph' || token.type === 'text') return <p>{renderInline(token.tokens ?? [token])}</p>
  if (token.type !== 'list' || depth >= MAX_LIST_DEPTH) return <p className="whitespace-pre-wrap">{token.raw.trim()}</p>
  const items = token.items.map(({ tokens }, index) => <li key={index}>{renderTokens(tokens, depth + 1)}</li>)
  return token.ordered ? <ol start={Number(token.start)}>{items}</ol> : <ul>{items}</ul>
}

const renderInline = (tokens: readonly Token[]): ReactNode =>
  tokens.map((token, index) =>
    token.type === 'br' ? <br key={index} /> : <EssayRichText key={index} words={parseOrKeep(token)} />,
  )

function parseOrKeep(token: Token) {
  try {
    return parseInlineMarkdown([token], { line: 1, figures: [], onLink: () => undefined })
  } catch (error) {
    if (error instanceof EssayError) return [token.raw]
    throw error
  }
}

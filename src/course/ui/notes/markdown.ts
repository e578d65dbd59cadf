import { Marked, type MarkedToken, type Token, type TokenizerAndRendererExtension, type Tokens } from 'marked'
import temml from 'temml'
import { getCost, loadDeclarations } from '#course/notes/declarations.ts'
import { resolveLink } from './links.ts'

/** Renders the prose of the notes, with formulas as MathML. */

/** An error in a part of a block. `snippet` locates it. */
export class MarkdownError extends Error {
  readonly snippet: string

  constructor(snippet: string, cause: unknown) {
    super(cause instanceof Error ? cause.message : String(cause))
    this.snippet = snippet
  }
}

/** A formula with the punctuation around it, which must stay on the same line. */
const formulaPattern = /^([(“]*)(\$\$?)((?:\\.|[^$\\])+)\2([-.,;:?)’”]*)/

const math: TokenizerAndRendererExtension = {
  name: 'math',
  level: 'inline',
  start: (source) => source.search(/[(“]*\$/),
  tokenizer(source) {
    const [raw, before, fence, tex = '', after = ''] = formulaPattern.exec(source) ?? []
    if (raw === undefined) return undefined
    try {
      const displayMode = fence === '$$'
      const mathml = temml.renderToString(displayMode ? tex + after : tex, { displayMode, throwOnError: true })
      return { type: 'math', raw, html: displayMode ? mathml : `<span class="math">${before}${mathml}${after}</span>` }
    } catch (error) {
      throw new MarkdownError(tex, error)
    }
  },
  renderer: ({ html }) => String(html),
}

async function checkAndResolve(token: MarkedToken): Promise<void> {
  if (token.type === 'link') token.href = await resolveLink(token.href)
  if (['html', 'image', 'code'].includes(token.type))
    throw new Error('HTML, images and nested blocks are not supported. Write “<” inside a formula.')
  if (token.type === 'text' && !token.tokens && /\$|\{\{/.test(token.text))
    throw new Error('Found an unmatched “$” or “{{”. In a table, write “\\vert” instead of “|” in a formula.')
}

const marked = new Marked({
  async: true,
  extensions: [math],
  walkTokens: (token: Token) =>
    checkAndResolve(token as MarkedToken).catch((error: unknown) => {
      throw new MarkdownError(token.raw, error)
    }),
  renderer: {
    // On a phone, a row is a card, and each cell repeats the heading of its column.
    table({ header, rows }: Tokens.Table) {
      const render = ({ tokens }: Tokens.TableCell) => this.parser.parseInline(tokens)
      const headings = header.map(render)
      const body = rows.map((row) => {
        const [name, ...cells] = row.map(render)
        const values = cells.map((cell, i) => `<td><small>${headings[i + 1]}</small><span>${cell}</span></td>`)
        return `<tr><th scope="row">${name}</th>${values.join('')}</tr>`
      })
      const head = headings.map((heading) => (heading ? `<th scope="col">${heading}</th>` : '<td></td>')).join('')
      return `<table><thead><tr>${head}</tr></thead><tbody>${body.join('\n')}</tbody></table>`
    },
  },
})

/** Replaces each `{{messages:slug}}` with the sandbox's formula. Throws `MarkdownError`. */
async function insertFormulas(markdown: string): Promise<string> {
  let result = markdown
  for (const [placeholder, slug = ''] of markdown.matchAll(/\{\{messages:([^}]*)\}\}/g)) {
    const { total } = await loadDeclarations(slug)
      .then(getCost)
      .catch((error: unknown) => Promise.reject(new MarkdownError(placeholder, error)))
    result = result.replace(placeholder, () => total)
  }
  return result
}

/** Makes the double quotes and apostrophes typographic, except in code and formulas. */
const curlQuotes = (markdown: string): string =>
  markdown.replaceAll(/`[^`]*`|\$[^$]*\$|((?<=(?:^|[\s(])[*_[]*)")|"|(?<=[\p{L}$])'/gu, (match, opening) =>
    opening ? '“' : ({ '"': '”', "'": '’' }[match] ?? match),
  )

/** Keeps a number and its unit on one line. */
const bindUnits = (markdown: string): string => markdown.replaceAll(/(?<=\d) (?=(?:m?s|[kMG]B)\b)/g, '\u00A0')

/** Returns HTML. Throws `MarkdownError`. */
export const renderMarkdown = async (markdown: string): Promise<string> =>
  marked.parse(bindUnits(curlQuotes(await insertFormulas(markdown))))

import { javascriptLanguage } from '@codemirror/lang-javascript'

export type SyntaxNode = ReturnType<typeof javascriptLanguage.parser.parse>['topNode']

export interface ParsedProgram {
  readonly nodes: readonly SyntaxNode[]
  readonly textOf: (node: SyntaxNode | null | undefined) => string
  readonly lineOf: (node: SyntaxNode) => number
}

export interface LintFinding {
  /** Names a problem that a run can reveal too. */
  readonly kind?: 'reservedType'
  readonly node: SyntaxNode
  readonly text: string
}

export function parseProgramSyntax(text: string): ParsedProgram {
  const nodes: SyntaxNode[] = []
  javascriptLanguage.parser.parse(text).iterate({ enter: ({ node }) => void nodes.push(node) })
  return {
    nodes,
    textOf: (node) => (node ? text.slice(node.from, node.to) : ''),
    lineOf: ({ from }) => text.slice(0, from).split('\n').length,
  }
}

const punctuation = new Set(['(', ',', ')', '{', '}', 'LineComment', 'BlockComment'])

/** Returns the children of a bracketed list (arguments, parameters or fields), without punctuation or comments. */
export function getListItems(list: SyntaxNode | null | undefined): readonly SyntaxNode[] {
  const items: SyntaxNode[] = []
  for (let node = list?.firstChild; node; node = node.nextSibling) {
    if (!punctuation.has(node.name)) items.push(node)
  }
  return items
}

export const findCallArguments = ({ nodes, textOf }: ParsedProgram, name: string): readonly (readonly SyntaxNode[])[] =>
  nodes
    .filter((node) => node.name === 'CallExpression' && textOf(node.firstChild) === name)
    .map((call) => getListItems(call.getChild('ArgList')))

export const countDefinitions = ({ nodes, textOf }: ParsedProgram, name: string): number =>
  nodes.filter((node) => node.name === 'VariableDefinition' && textOf(node) === name).length

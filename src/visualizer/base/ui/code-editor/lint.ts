import { untrustedInputLimits } from '#engine/simulator/scenario/input-limits.ts'
import { lintUnknownFields, lintReservedTypeField } from './message-lint.ts'
import {
  findCallArguments,
  countDefinitions,
  parseProgramSyntax,
  type LintFinding,
  type SyntaxNode,
  type ParsedProgram,
} from './syntax-tree.ts'

/** An error or warning in a program. `line` is 1-based. */
export interface ProgramDiagnostic extends Pick<LintFinding, 'kind'> {
  readonly line: number
  readonly text: string
  readonly severity: 'error' | 'warning'
}

/** Finds likely bugs by static analysis, including in code that no run has reached. */
export function lintProgram(text: string): readonly ProgramDiagnostic[] {
  if (text.length > untrustedInputLimits.programChars) return []
  const program = parseProgramSyntax(text)
  return [findUnhandledMessages, findMutatedGlobals, lintUnknownFields, lintReservedTypeField]
    .flatMap((find) => find(program))
    .map(({ node, ...finding }) => ({ ...finding, line: program.lineOf(node), severity: 'warning' }))
}

const getArgumentsAt = (program: ParsedProgram, name: string, index: number): readonly SyntaxNode[] =>
  findCallArguments(program, name).flatMap((args) => args[index] ?? [])

/** Finds sent message types with no handler. Skipped if handler names are computed or `send` is redefined. */
function findUnhandledMessages(program: ParsedProgram): readonly LintFinding[] {
  const nameOf = (node: SyntaxNode) => program.textOf(node).slice(1, -1)
  const handled = getArgumentsAt(program, 'on', 0)
  if (handled.some(({ name }) => name !== 'String') || countDefinitions(program, 'send') > 0) return []
  return getArgumentsAt(program, 'send', 1)
    .filter((node) => node.name === 'String' && !handled.map(nameOf).includes(nameOf(node)))
    .map((node) => ({ node, text: `no handler for '${nameOf(node)}'. Add on('${nameOf(node)}', …)` }))
}

/** Finds top-level variables that a function mutates. They reset on every event, because the program is rerun. */
function findMutatedGlobals(program: ParsedProgram): readonly LintFinding[] {
  const { nodes, textOf } = program
  const mutated = new Set(nodes.filter((node) => isMutated(node, program) && isInFunction(node)).map(textOf))
  return nodes
    .filter(({ name, parent }) => name === 'VariableDefinition' && parent?.name === 'VariableDeclaration')
    .filter((node) => node.parent?.parent?.name === 'Script' && mutated.has(textOf(node)))
    .filter((node) => !['state', 'disk'].includes(textOf(node)) && countDefinitions(program, textOf(node)) === 1)
    .map((node) => ({
      node,
      text: `“${textOf(node)}” is reset after every event, so changes to it are lost. Store it in the state or disk object`,
    }))
}

const MUTATING_METHOD = /\.(?:push|pop|shift|unshift|splice|add|set|delete)$/

/** Returns true if this use of a variable assigns to it or a member, increments it or calls a mutating method. */
function isMutated(variable: SyntaxNode, { textOf }: ParsedProgram): boolean {
  if (variable.name !== 'VariableName') return false
  let access = variable
  while (access.parent?.name === 'MemberExpression' && access.parent.from === access.from) access = access.parent
  const { parent } = access
  if (parent?.name === 'UnaryExpression') return /^(?:\+\+|--|delete\b)/.test(textOf(parent))
  if (parent?.from !== access.from) return false
  if (parent.name === 'CallExpression') return MUTATING_METHOD.test(textOf(access))
  return parent.name === 'AssignmentExpression' || parent.name === 'PostfixExpression'
}

const isInFunction = ({ parent }: SyntaxNode): boolean =>
  parent !== null && (parent.name.includes('Function') || isInFunction(parent))

/** Maps each line of a multi-line `send`, `reply` or `refuse` call to the line on which the call starts. */
export function getSendCallStartLines(text: string): ReadonlyMap<number, number> {
  const { nodes, textOf, lineOf } = parseProgramSyntax(text)
  const starts = new Map<number, number>()
  for (const node of nodes) {
    if (node.name !== 'CallExpression' || !/^(?:send|reply|refuse)$/.test(textOf(node.firstChild))) continue
    const first = lineOf(node)
    for (const offset of textOf(node).split('\n').keys()) starts.set(first + offset, first)
  }
  return starts
}

import { inputLimits } from '../../../core/engine/input-limits.ts'
import { strings } from '../strings.ts'
import { missingFields, overwrittenTypes } from './fields.ts'
import { callsOf, definitionsOf, written, type Doubt, type Syntax, type Written } from './syntax-tree.ts'

/** What is wrong, or most likely so, and where. Lines count from 1. */
export interface Remark {
  readonly line: number
  readonly text: string
  readonly severity: 'error' | 'warning'
}

/** What JavaScript allows and a server cannot mean, found without playing the program: also in lines that no run has reached. */
export function adviceOn(text: string): readonly Remark[] {
  if (text.length > inputLimits.programChars) return []
  const program = written(text)
  return [unheard, forgotten, missingFields, overwrittenTypes]
    .flatMap((find) => find(program))
    .map(({ node, text: what }) => ({ line: program.lineOf(node), text: what, severity: 'warning' }))
}

const argumentsOf = (program: Written, name: string, place: number): readonly Syntax[] =>
  callsOf(program, name).flatMap((given) => given[place] ?? [])

/** Messages for which there is no handler. Nothing is said where names are worked out, or `send` is the program's own. */
function unheard(program: Written): readonly Doubt[] {
  const nameOf = (node: Syntax) => program.textOf(node).slice(1, -1)
  const heard = argumentsOf(program, 'on', 0)
  if (heard.some(({ name }) => name !== 'String') || definitionsOf(program, 'send') > 0) return []
  return argumentsOf(program, 'send', 1)
    .filter((node) => node.name === 'String' && !heard.map(nameOf).includes(nameOf(node)))
    .map((node) => ({ node, text: strings.unheard({ name: nameOf(node) }) }))
}

/** Variables at the top that a function changes: the whole program begins anew with each event. */
function forgotten(program: Written): readonly Doubt[] {
  const { nodes, textOf } = program
  const changed = new Set(nodes.filter((node) => isChanged(node, program) && isInFunction(node)).map(textOf))
  return nodes
    .filter(({ name, parent }) => name === 'VariableDefinition' && parent?.name === 'VariableDeclaration')
    .filter((node) => node.parent?.parent?.name === 'Script' && changed.has(textOf(node)))
    .filter((node) => !['state', 'disk'].includes(textOf(node)) && definitionsOf(program, textOf(node)) === 1)
    .map((node) => ({ node, text: strings.forgets({ name: textOf(node) }) }))
}

const changing = /\.(?:push|pop|shift|unshift|splice|add|set|delete)$/

/** Whether something is assigned to this variable or to a part of it, or it is counted up, or added to. */
function isChanged(variable: Syntax, { textOf }: Written): boolean {
  if (variable.name !== 'VariableName') return false
  let whole = variable
  while (whole.parent?.name === 'MemberExpression' && whole.parent.from === whole.from) whole = whole.parent
  const { parent } = whole
  if (parent?.name === 'UnaryExpression') return /^(?:\+\+|--|delete\b)/.test(textOf(parent))
  if (parent?.from !== whole.from) return false
  if (parent.name === 'CallExpression') return changing.test(textOf(whole))
  return parent.name === 'AssignmentExpression' || parent.name === 'PostfixExpression'
}

const isInFunction = ({ parent }: Syntax): boolean =>
  parent !== null && (parent.name.includes('Function') || isInFunction(parent))

/**
 * The interpreter names the line of a call's last argument. For each line of a `send`, `reply` or `refuse` that takes several: the one in
 * which it begins.
 */
export function callStarts(text: string): ReadonlyMap<number, number> {
  const { nodes, textOf, lineOf } = written(text)
  const starts = new Map<number, number>()
  for (const node of nodes) {
    if (node.name !== 'CallExpression' || !/^(?:send|reply|refuse)$/.test(textOf(node.firstChild))) continue
    const first = lineOf(node)
    for (const more of textOf(node).split('\n').keys()) starts.set(first + more, first)
  }
  return starts
}

import { formatList } from '#visualizer/scene/text/format.ts'
import {
  findCallArguments,
  countDefinitions,
  getListItems,
  type LintFinding,
  type SyntaxNode,
  type ParsedProgram,
} from './syntax-tree.ts'

/** The fields of the client request that a program's `serve` handler receives. */

const REQUEST_FIELDS = ['id', 'op', 'key', 'value', 'client']

/** Finds reads of fields that a message never has, such as a misspelled name. They silently give `undefined`. */
export function lintUnknownFields(program: ParsedProgram): readonly LintFinding[] {
  const { textOf } = program
  const findUnknown = (handler: SyntaxNode | undefined, known: readonly string[]) =>
    getReadFields(handler, program).filter((node) => !known.includes(textOf(node)) && !(textOf(node) in {}))
  const inRequests = findCallArguments(program, 'serve').flatMap(([, handler]) =>
    findUnknown(handler, REQUEST_FIELDS).map((node) => ({
      node,
      text: `requests have no field “${textOf(node)}”. The client’s data is in “value”, and the other fields are id, op, key and client`,
    })),
  )
  const inMessages = findCallArguments(program, 'on').flatMap(([nameNode, handler]) => {
    const name = textOf(nameNode).slice(1, -1)
    const sent = nameNode?.name === 'String' ? getSentFields(name, program) : undefined
    if (!sent) return []
    const text = (field: string) =>
      sent.length === 0
        ? `'${name}' messages have no field “${field}”. Pass the fields as the third argument of send`
        : `'${name}' messages have no field “${field}”. They contain only the fields passed to send: ${formatList(sent)}`
    return findUnknown(handler, [...sent, 'type']).map((node) => ({ node, text: text(textOf(node)) }))
  })
  return [...inRequests, ...inMessages]
}

export const RESERVED_TYPE_WARNING = 'send overwrites the field “type” with the message name. Rename this field'

/** Finds `type` fields passed to `send`. The runtime overwrites them with the message name. */
export const lintReservedTypeField = (program: ParsedProgram): readonly LintFinding[] =>
  getSendCalls(program)
    .flatMap(([, , fields]) => (fields?.name === 'ObjectExpression' ? getListItems(fields) : []))
    .filter(({ firstChild }) => program.textOf(firstChild) === 'type')
    .map((node) => ({ kind: 'reservedType', node, text: RESERVED_TYPE_WARNING }))

const getSendCalls = (program: ParsedProgram) =>
  countDefinitions(program, 'send') > 0 ? [] : findCallArguments(program, 'send')

/** Returns the fields sent in messages called `name`, or `undefined` if none is sent or they can't be inferred. */
function getSentFields(name: string, program: ParsedProgram): readonly string[] | undefined {
  const { textOf } = program
  const sends = getSendCalls(program).filter(
    ([, nameNode]) => nameNode?.name !== 'String' || textOf(nameNode).slice(1, -1) === name,
  )
  const payloads = sends.flatMap(([, , fields]) => fields ?? [])
  if (sends.length === 0 || payloads.some((fields) => fields.name !== 'ObjectExpression')) return undefined
  const keys = payloads.flatMap(getListItems).map(({ firstChild }) => firstChild)
  return keys.every((key) => key?.name === 'PropertyDefinition') ? [...new Set(keys.map(textOf))] : undefined
}

/** Returns the fields read from a handler's first parameter. Empty if the parameter is modified or shadowed. */
function getReadFields(handler: SyntaxNode | undefined, { nodes, textOf }: ParsedProgram): readonly SyntaxNode[] {
  const [param] = getListItems(handler?.getChild('ParamList'))
  if (!handler || !param) return []
  if (param.name === 'ObjectPattern') return getDestructuredFields(param)

  const references = nodes.filter(
    (node) => node.from >= param.to && node.to <= handler.to && textOf(node) === textOf(param),
  )
  if (references.some(isShadowedOrModified)) return []
  return references.flatMap((reference) => findAccessedField(reference) ?? [])
}

/** Leaves out a field with a default value, a rest element and a computed key. */
function getDestructuredFields(pattern: SyntaxNode): readonly SyntaxNode[] {
  const isPlain = (field: SyntaxNode) => ['Equals', 'Spread', '['].every((token) => !field.getChild(token))
  return getListItems(pattern)
    .filter(isPlain)
    .flatMap((field) => field.getChild('PropertyName') ?? field.getChild('VariableDefinition') ?? [])
}

function isShadowedOrModified(reference: SyntaxNode): boolean {
  const isFieldAssigned = reference.parent?.from === reference.from && isAssigned(reference.parent)
  return reference.name === 'VariableDefinition' || isAssigned(reference) || isFieldAssigned
}

/** Returns `field` in `reference.field`. */
const findAccessedField = ({ parent, from }: SyntaxNode): SyntaxNode | null =>
  parent?.name === 'MemberExpression' && parent.from === from ? parent.getChild('PropertyName') : null

const isAssigned = (node: SyntaxNode | null): boolean =>
  node?.parent?.name === 'AssignmentExpression' && node.parent.from === node.from

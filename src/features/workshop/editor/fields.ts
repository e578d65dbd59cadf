import { formatList } from '../../../view-model/scene/display-names.ts'
import { strings } from '../strings.ts'
import { callsOf, definitionsOf, partsOf, type Doubt, type Syntax, type Written } from './syntax-tree.ts'

/** A field that is not there is `undefined`, and JavaScript goes on without a word. */

const OF_REQUESTS = ['id', 'op', 'key', 'value', 'client']

/** Fields that a handler reads of its request or message, and that none of these has. */
export function missingFields(program: Written): readonly Doubt[] {
  const { textOf } = program
  const lacking = (handler: Syntax | undefined, has: readonly string[]) =>
    fieldsRead(handler, program).filter((node) => !has.includes(textOf(node)) && !(textOf(node) in {}))
  const ofRequests = callsOf(program, 'serve').flatMap(([, handler]) =>
    lacking(handler, OF_REQUESTS).map((node) => ({
      node,
      text: strings.notInRequest({ field: textOf(node) }),
    })),
  )
  const ofMessages = callsOf(program, 'on').flatMap(([called, handler]) => {
    const name = textOf(called).slice(1, -1)
    const sent = called?.name === 'String' ? fieldsSent(name, program) : undefined
    if (!sent) return []
    const text = (field: string) =>
      sent.length === 0
        ? strings.emptyMessage({ name, field })
        : strings.notInMessage({ name, field, sent: formatList(sent) })
    return lacking(handler, [...sent, 'type']).map((node) => ({ node, text: text(textOf(node)) }))
  })
  return [...ofRequests, ...ofMessages]
}

/** A message's `type` is its name, whatever its sender has put there. */
export const overwrittenTypes = (program: Written): readonly Doubt[] =>
  sendsOf(program)
    .flatMap(([, , fields]) => (fields?.name === 'ObjectExpression' ? partsOf(fields) : []))
    .filter(({ firstChild }) => program.textOf(firstChild) === 'type')
    .map((node) => ({ node, text: strings.typeIsName() }))

const sendsOf = (program: Written) => (definitionsOf(program, 'send') > 0 ? [] : callsOf(program, 'send'))

/** All that messages of this name may have; undefined where none is sent, or the text alone does not tell. */
function fieldsSent(name: string, program: Written): readonly string[] | undefined {
  const { textOf } = program
  const sends = sendsOf(program).filter(
    ([, called]) => called?.name !== 'String' || textOf(called).slice(1, -1) === name,
  )
  const given = sends.flatMap(([, , fields]) => fields ?? [])
  if (sends.length === 0 || given.some((fields) => fields.name !== 'ObjectExpression')) return undefined
  const keys = given.flatMap(partsOf).map(({ firstChild }) => firstChild)
  return keys.every((key) => key?.name === 'PropertyDefinition') ? [...new Set(keys.map(textOf))] : undefined
}

/** The names of the fields of its first parameter. None of one that it gives a field or a value itself, or whose name it uses anew. */
function fieldsRead(handler: Syntax | undefined, { nodes, textOf }: Written): readonly Syntax[] {
  const [given] = partsOf(handler?.getChild('ParamList'))
  if (!handler || !given) return []
  if (given.name === 'ObjectPattern') {
    const plain = partsOf(given).filter((field) => ['Equals', 'Spread', '['].every((sign) => !field.getChild(sign)))
    return plain.flatMap((field) => field.getChild('PropertyName') ?? field.getChild('VariableDefinition') ?? [])
  }
  const named = nodes.filter((node) => node.from >= given.to && node.to <= handler.to && textOf(node) === textOf(given))
  if (
    named.some(
      (node) =>
        node.name === 'VariableDefinition' ||
        isAssigned(node) ||
        (node.parent?.from === node.from && isAssigned(node.parent)),
    )
  )
    return []
  return named.flatMap(({ parent, from }) =>
    parent?.name === 'MemberExpression' && parent.from === from ? (parent.getChild('PropertyName') ?? []) : [],
  )
}

const isAssigned = (node: Syntax | null): boolean =>
  node?.parent?.name === 'AssignmentExpression' && node.parent.from === node.from

import type { FigureGesture } from '#practice/figure/figure.ts'
import type {
  WorksheetAction,
  WorksheetControl,
  WorksheetDisplayOptions,
  WorksheetEdit,
  WorksheetEditor,
  WorksheetViewState,
} from '../case-kind.ts'
import { editNotationLines, joinLines } from '../notation.ts'
import { writeSetting } from '../settings.ts'
import { maxWithLowerBound, validateWorksheetEdit } from '../verdicts.ts'
import { getHistoryBarIds } from './draw.ts'
import { layOutHistory, type HistoryLayout } from './layout.ts'
import {
  findTiedOperations,
  formatHistoryRows,
  getInitialValue,
  tieConventions,
  type HistoryCase,
  type HistoryOperation,
} from './notation.ts'
import { findMethod, findObjectType, hasUnknownResult, UNKNOWN_RESULT } from './objects.ts'
import { parseHistory } from './parse.ts'

/** Dragging a bar this close to one of its ends moves only that end. */
const END_GRIP_PT = 6

/** The new case, and the operation to select. A client with line 0 is new. */
type Change = { readonly history: HistoryCase; readonly selected?: HistoryOperation } | string | undefined

const findOperation = (history: HistoryCase, target = ''): HistoryOperation | undefined =>
  history.operations[getHistoryBarIds(history).indexOf(target.replace(/^(start|end):/, ''))]

const findClient = ({ clients }: HistoryCase, target = ''): number =>
  clients.findIndex(({ name }) => target === `client:${name}` || target === `line:${name}`)

const getRow = ({ operations }: HistoryCase, client: number) => operations.filter((other) => other.client === client)

/** Returns the power of ten by which gestures change the times. */
function getTimeStep({ operations }: HistoryCase): number {
  const times = operations.flatMap(({ start, end }) => [start, end]).filter(Number.isFinite)
  const fits = (step: number) => times.every((time) => Math.abs(time / step - Math.round(time / step)) < 1e-6)
  const largest = maxWithLowerBound(times, 10)
  return [1000, 100, 10, 1, 0.1, 0.01].find((step) => step * 10 <= largest && fits(step)) ?? 0.001
}

const roundTime = (time: number): number => Number(time.toFixed(6)) + 0

/** Replaces `old` with `operation`. With times, the times decide its position in the row. */
function place(history: HistoryCase, old: HistoryOperation | undefined, operation: HistoryOperation, position: number) {
  const others = history.operations.filter((other) => other !== old)
  const row = others.filter(({ client }) => client === operation.client)
  const operations = [
    ...others.filter(({ client }) => client !== operation.client),
    ...row.toSpliced(Math.max(0, position), 0, operation),
  ].toSorted((a, b) => a.client - b.client || a.start - b.start || (a.end === b.end ? 0 : a.end - b.end))
  return { history: { ...history, operations }, selected: operation }
}

const replace = (history: HistoryCase, old: HistoryOperation, patch: Partial<HistoryOperation>): Change =>
  place(history, old, { ...old, ...patch }, getRow(history, old.client).indexOf(old))

function getUnusedValue({ operations }: HistoryCase): string {
  const used = new Set(operations.map(({ value }) => value))
  let value = 1
  while (used.has(String(value))) value++
  return String(value)
}

/** Returns the register that the client used last, or another one, or a new name. */
function findRegisterKey({ operations }: HistoryCase, row: readonly HistoryOperation[]): string {
  const register = [...row.toReversed(), ...operations].find((operation) => findObjectType([operation]) === 'register')
  return register?.key ?? (operations.some(({ key }) => key === 'x') ? 'r' : 'x')
}

/** Adds an operation at `time`, or after the client's last operation. */
function addOperation(history: HistoryCase, client: number, action: 'read' | 'write', time?: number): Change {
  const row = getRow(history, client)
  const key = findRegisterKey(history, row)
  const written = history.operations.findLast((other) => other.key === key && other.action === 'write')?.value
  const value = action === 'write' ? getUnusedValue(history) : (written ?? getInitialValue(history, key))
  const operation = { client, action, key, value, start: 0, end: 0 }
  if (!history.isTimed) return place(history, undefined, operation, Math.ceil(time ?? row.length))
  const step = getTimeStep(history)
  const afterRow = (row.at(-1)?.end ?? (history.operations[0]?.start ?? 0) - step) + step
  const start = roundTime(time === undefined ? afterRow : Math.round(time / step) * step)
  if (start === Infinity) return 'This client’s last operation never returns, so no operation can follow it.'
  const end = Math.min(roundTime(start + 2 * step), row.find((other) => other.start >= start)?.start ?? Infinity)
  return place(history, undefined, { ...operation, start, end }, row.length)
}

function addClient(history: HistoryCase): Change {
  const names = new Set(history.clients.map(({ name }) => name))
  const isNumbered = history.clients.every(({ name }) => /^P\d+$/.test(name))
  const numbered = Array.from({ length: names.size + 1 }, (_, i) => `P${i + 1}`)
  const name = [...(isNumbered ? [] : 'ABCDEFGH'.split('')), ...numbered].find((other) => !names.has(other)) ?? ''
  return addOperation({ ...history, clients: [...history.clients, { name, line: 0 }] }, names.size, 'read')
}

function toggleTimes(history: HistoryCase): Change {
  let position = 0
  const operations = history.operations.map((operation, i) => {
    position = history.operations[i - 1]?.client === operation.client ? position + 1 : 0
    const start = 4 * position + operation.client
    return { ...operation, start, end: start + 3 }
  })
  return { history: { ...history, operations, isTimed: !history.isTimed } }
}

function applyControl(history: HistoryCase, id: string, value: string | undefined, view: WorksheetViewState): Change {
  const selected = findOperation(history, view['selected'])
  const client = selected?.client ?? Math.max(0, findClient(history, view['selected']))
  if (id === 'add-client') return addClient(history)
  if (id === 'add-read' || id === 'add-write')
    return addOperation(history, client, id === 'add-read' ? 'read' : 'write')
  if (id === 'times') return toggleTimes(history)
  if (
    !selected ||
    !getControls(history, view).some(
      (control) => control.id === id && control.options?.some((option) => option.value === value),
    )
  )
    return undefined
  return replace(history, selected, {
    expected: selected.expected ?? getInitialValue(history, selected.key),
    [id]: value,
  })
}

/** Moves the start or the end, but not past the other end or a neighbour. */
function resize(history: HistoryCase, operation: HistoryOperation, side: 'start' | 'end', time: number): Change {
  const row = getRow(history, operation.client)
  const position = row.indexOf(operation)
  const [min, max] =
    side === 'start'
      ? [row[position - 1]?.end ?? -Infinity, operation.end]
      : [operation.start, row[position + 1]?.start ?? Infinity]
  return replace(history, operation, { [side]: Math.max(min, Math.min(roundTime(time), max)) })
}

function move(history: HistoryCase, operation: HistoryOperation, shift: number, client: number): Change {
  if (!history.clients[client]) return undefined
  const [start, end] = [operation.start, operation.end].map((time) => roundTime(time + shift)) as [number, number]
  const position = getRow(history, operation.client).indexOf(operation) + shift
  return place(history, operation, { ...operation, client, ...(history.isTimed && { start, end }) }, position)
}

function applyNudge(
  history: HistoryCase,
  layout: HistoryLayout,
  operation: HistoryOperation,
  { target, dx, dy }: Extract<FigureGesture, { type: 'nudge' }>,
): Change {
  const [along, across] = layout.toPoint(dx, dy)
  const step = getMoveStep(history)
  const side = findHandle(target)
  if (!side) return move(history, operation, along * step, operation.client + across)
  if (along === 0) return undefined
  return resize(history, operation, side, getDrawnTime(operation[side], layout, step) + along * step)
}

function applyDrag(
  history: HistoryCase,
  layout: HistoryLayout,
  operation: HistoryOperation,
  gesture: Extract<FigureGesture, { type: 'drag' }>,
): Change {
  const [grip] = layout.toPoint(...gesture.from)
  const [along, across] = layout.toPoint(...gesture.to)
  const step = getMoveStep(history)
  const getShift = (from: number) =>
    Math.round((layout.toTime(from + along - grip) - layout.toTime(from)) / step) * step

  const { from = 0, to = 0 } = layout.bars[history.operations.indexOf(operation)] ?? {}
  const side = findHandle(gesture.target) ?? findGrippedSide(grip, from, to)
  if (!side) return move(history, operation, getShift(from), findNearestRow(layout, across))

  const time = getDrawnTime(operation[side], layout, step) + getShift(side === 'start' ? from : to)
  return resize(history, operation, side, time)
}

const getMoveStep = (history: HistoryCase): number => (history.isTimed ? getTimeStep(history) : 1)

const findHandle = (target: string) => (['start', 'end'] as const).find((side) => target.startsWith(`${side}:`))

/** An operation that never returns is drawn up to the end of the axis. */
const getDrawnTime = (time: number, layout: HistoryLayout, step: number): number =>
  Number.isFinite(time) ? time : Math.floor(layout.toTime(layout.toAlong(Infinity)) / step) * step

function findGrippedSide(grip: number, from: number, to: number): 'start' | 'end' | undefined {
  const hasGrips = to - from > 4 * END_GRIP_PT
  if (!hasGrips) return undefined
  if (grip < from + END_GRIP_PT) return 'start'
  return grip > to - END_GRIP_PT ? 'end' : undefined
}

function findNearestRow({ rows }: HistoryLayout, across: number): number {
  const distances = rows.map((row) => Math.abs(row.across - across))
  return distances.reduce((best, distance, i) => (distance < (distances[best] ?? 0) ? i : best), 0)
}

function applyGesture(history: HistoryCase, gesture: FigureGesture, display: WorksheetDisplayOptions): Change {
  const layout = layOutHistory(history, display.layout)
  const operation = findOperation(history, gesture.target)
  const client = findClient(history, gesture.target)
  if (gesture.type === 'tap') {
    const time = gesture.at && layout.toTime(layout.toPoint(...gesture.at)[0])
    return client < 0 ? undefined : addOperation(history, client, 'read', time)
  }
  if (gesture.type === 'nudge') return operation && applyNudge(history, layout, operation, gesture)
  if (gesture.type === 'drag') return operation && applyDrag(history, layout, operation, gesture)
  if (operation)
    return { history: { ...history, operations: history.operations.filter((other) => other !== operation) } }
  if (client < 0 || !gesture.target.startsWith('client:')) return undefined
  const operations = history.operations
    .filter((other) => other.client !== client)
    .map((other) => (other.client > client ? { ...other, client: other.client - 1 } : other))
  return { history: { ...history, clients: history.clients.toSpliced(client, 1), operations } }
}

function applyAction(
  text: string,
  history: HistoryCase,
  action: WorksheetAction,
  display: WorksheetDisplayOptions,
): WorksheetEdit {
  const { view } = display
  if (action.type === 'control' && action.id === 'ties') return { text: writeSetting(text, 'ties', action.value) }
  if (action.type === 'tap' && !action.target.startsWith('line:'))
    return { view: { ...view, selected: view['selected'] === action.target ? '' : action.target } }
  const change =
    action.type === 'control'
      ? applyControl(history, action.id, action.value, view)
      : applyGesture(history, action, display)
  if (typeof change !== 'object') return change === undefined ? {} : { message: change }

  const toLines = (of: HistoryCase) => new Map(formatHistoryRows(of).map((row, i) => [of.clients[i]?.line ?? 0, row]))
  const before = toLines(history)
  const after = toLines(change.history)
  const replaced = [...before].flatMap(([line, row]) =>
    after.get(line) === row ? [] : [[line, after.get(line) ?? ''] as const],
  )
  const added = after.get(0)
  const index = change.selected ? change.history.operations.indexOf(change.selected) : -1
  const selected = getHistoryBarIds(change.history)[index] ?? ''
  const edited = history.eventLines
    ? editNotationLines(text, joinLines(history.eventLines, formatHistoryRows(change.history).join('\n')))
    : editNotationLines(text, new Map(replaced), added ? [added] : [])
  return validateWorksheetEdit(parseHistory, edited, { ...view, selected })
}

function getControls(history: HistoryCase, view: WorksheetViewState): readonly WorksheetControl[] {
  const selected = findOperation(history, view['selected'])
  const buttons = [
    { id: 'add-write', label: 'Add write' },
    { id: 'add-read', label: 'Add read' },
    { id: 'add-client', label: 'Add client' },
    { id: 'times', label: history.isTimed ? 'Remove times' : 'Add times' },
    ...(findTiedOperations(history)
      ? [{ id: 'ties', label: 'Equal times', options: tieConventions, value: history.ties ?? 'concurrent' }]
      : []),
  ]
  if (!selected || findMethod(selected) || selected.result === UNKNOWN_RESULT) return buttons
  const { action, key, value, expected = '' } = selected
  const toOptions = (values: readonly string[]) => [...new Set(values)].map((one) => ({ value: one, label: one }))
  const keys = history.operations.map((operation) => operation.key)
  const values = [
    getInitialValue(history, key),
    ...history.operations.map((operation) => operation.value),
    getUnusedValue(history),
  ].filter((one) => one !== UNKNOWN_RESULT)
  const actions = [
    { value: 'read', label: 'Read' },
    { value: 'write', label: 'Write' },
    { value: 'cas', label: 'Successful CAS' },
    { value: 'failed-cas', label: 'Failed CAS' },
  ]
  return [
    ...buttons,
    ...(hasUnknownResult(selected) ? [] : [{ id: 'action', label: 'Operation', value: action, options: actions }]),
    { id: 'key', label: 'Key', value: key, options: toOptions([...keys, 'x', 'y', 'z']) },
    ...(expected === ''
      ? []
      : [{ id: 'expected', label: 'Expected value', value: expected, options: toOptions([...values, expected]) }]),
    {
      id: 'value',
      label: 'Value',
      value,
      options: toOptions(action === 'read' ? [...values, UNKNOWN_RESULT] : values),
    },
  ]
}

const toExample = (title: string, ...lines: string[]) => ({ title, text: ['history', ...lines, ''].join('\n') })

export const caseEditor: WorksheetEditor<HistoryCase> = {
  examples: [
    toExample('A new value, then the old one', 'A: W(x)8 [0,10]', 'B: R(x)8 [1,3]', 'C: R(x)0 [5,7]'),
    toExample('What can the read return?', 'A: W(x)1 [0,4]', 'B: W(x)2 [2,6]', 'C: R(x)? [7,9]'),
    toExample('What can two reads return?', 'A: W(x)1 R(y)?', 'B: W(y)1 R(x)?'),
    toExample('What can a queue return?', 'A: q.enq(1) [0,4] q.deq()=? [7,10]', 'B: q.enq(2) [2,6]'),
    toExample('Concurrent writes', 'A: W(x)1 [0,8] R(x)1 [9,12]', 'B: W(x)2 [2,5]', 'C: R(x)0 [1,3] R(x)2 [6,10]'),
    toExample('Causal, but not sequential', 'P1: W(x)a', 'P2: W(x)b', 'P3: R(x)a R(x)b', 'P4: R(x)b R(x)a'),
    toExample('PRAM, but not causal', 'P1: W(x)a', 'P2: R(x)a W(x)b', 'P3: R(x)b R(x)a'),
    toExample('Two keys', 'A: W(x)1 R(y)0', 'B: W(y)1 R(x)0'),
    toExample(
      'Compare-and-set',
      'A: CAS(x,0,1)ok [0,4] W(x)3 [6,inf]',
      'B: CAS(x,0,2)fail [1,5]',
      'C: R(x)1 [3,7] R(x)3 [8,10]',
    ),
    toExample('A queue', 'A: q.enq(1) [0,3] q.deq()=2 [7,10]', 'B: q.enq(2) [4,6]'),
    toExample('A stack and a counter', 'A: s.push(1) [0,4] c.faa(2)=1 [5,9]', 'B: c.inc() [0,3] s.pop()=empty [3,6]'),
    toExample('Invocations and responses', 'A q.enq(x)', 'B q.enq(y)', 'A q:void', 'B q:void', 'A q.deq()', 'A q:y'),
  ],
  notationHelp: [
    ['A: W(x)8 R(x)8', 'a client, a write and a read'],
    ['R(x)? q.deq()=?', 'an unknown result: lists the possible values'],
    ['W(x)8 [0,10]', 'start and end'],
    ['W(x)8 [0,inf]', 'a write that never returned'],
    ['CAS(x,0,8)ok', 'compare-and-set: ok or fail'],
    ['q.enq(1) q.deq()=1', 'a queue. A stack has push and pop.'],
    ['s.add(1) s.contains(1)=true', 'a set, also with remove'],
    ['c.inc() c.faa(2)=1', 'a counter. Also tas, swap and append.'],
    ['l.lock() l.unlock()', 'a lock, also with tryLock'],
    ['p=W(x)8', 'names the operation'],
    ['initial y=5', 'an initial value (default 0, or nil if the key is ever nil)'],
    ['ties ordered', 'an end precedes a start at the same time (default: concurrent)'],
  ],
  gestureHints: [
    'Select a point on a line to add an operation',
    'Drag an operation or one of its ends',
    'Select an operation to change its value',
  ],
  getControls,
  applyAction,
}

import type { Invariant, Metric, NodeId, NodeState, Violation, StepInfo, Value } from '../../../core/engine/protocol.ts'
import type { ResponseMessage } from '../../../core/protocol-kit/client-messages.ts'
import type { ClientContext } from '../../../core/protocol-kit/client.ts'
import { serverOnlyMetric } from '../../../core/protocol-kit/define-protocol.ts'
import type { Reading } from './reader.ts'
import type { File, Put, Server, Contents } from './definitions.ts'

/** A record of which a writer was told that it is stored. */
interface Told {
  readonly id: string
  readonly value: Value
  readonly writer: NodeId
}

/** What a reader made of a copy, and what it should have found there: the records that writers were sure of when it asked. */
interface Count extends Reading {
  readonly missed: readonly Told[]
}

interface Hearsay {
  readonly told: readonly Told[]
  /** What was told by the time that each client asked. */
  readonly due: Readonly<Record<NodeId, readonly Told[]>>
  /** By whoever was the last to read. */
  readonly last: Count | null
}

const nothingHeard: Hearsay = { told: [], due: {}, last: null }

const isClient = (node: NodeState): node is NodeState<ClientContext> => node.role === 'client'

function listen(h: Hearsay, { type, message }: StepInfo, before: NodeState, after: NodeState): Hearsay {
  if (!isClient(before) || !isClient(after)) return h
  if (type === 'op') return { ...h, due: { ...h.due, [after.id]: h.told } }
  const op = before.context.pending?.op
  if (type !== 'response' || (message as ResponseMessage).id !== op?.id) return h
  if (op.op === 'read') return { ...h, last: countOf(after, message as Contents, h.due[after.id] ?? []) }
  if ((message as ResponseMessage).outcome !== 'ok') return h
  return { ...h, told: [...h.told, { id: op.id, value: op.value ?? null, writer: after.id }] }
}

function countOf({ context }: NodeState<ClientContext>, { file }: Contents, due: readonly Told[]): Count {
  const ids = new Set(file.map((entry) => entry?.id))
  return { ...(context.memory as Reading), missed: due.filter(({ id }) => !ids.has(id)) }
}

const isServer = (node: NodeState): node is NodeState<Server> => node.role !== 'client'

interface Copies {
  readonly files: Readonly<Record<NodeId, File>>
  readonly heard: Hearsay
}

const has = (file: File | undefined, id: string): boolean => file?.some((entry) => entry?.id === id) ?? false

/** §2.7.1: what was appended with success is defined, in every copy. */
const acknowledgedEverywhere: Invariant<Copies> = {
  id: 'acknowledged-everywhere',
  title: 'A record that was acknowledged is in every copy',
  reportsLatest: true,
  start: (nodes) => ({
    files: Object.fromEntries(nodes.filter(isServer).map(({ id, context }) => [id, context.disk.file])),
    heard: nothingHeard,
  }),
  step(before, event, last, now) {
    const h = isServer(now) ? withFile(before, now) : withHeard(before, listen(before.heard, event, last, now))
    const { told } = h.heard
    if (told !== before.heard.told) return { state: h, ...withoutCopy(h, told.at(-1)) }
    if (h.files === before.files) return { state: h }
    // A message only adds to a copy: others may still lack what it brings.
    const { message } = event
    const brought = (message as Partial<Put> | undefined)?.entry
    const record = told.find(({ id }) => id === brought?.id)
    if (message !== undefined) return { state: h, ...withoutCopy(h, record) }
    const lost = told.find(({ id }) => has(before.files[now.id], id) && !has(h.files[now.id], id))
    return { state: h, ...(lost && lackOf(lost, now.id, 'lost it')) }
  },
  isResolved: ({ nodes: [node = ''], entries: [id = ''] = [] }, _before, _after, { files }) => has(files[node], id),
}

const withHeard = (h: Copies, heard: Hearsay): Copies => (heard === h.heard ? h : { ...h, heard })

const withFile = (h: Copies, { id, context: { disk } }: NodeState<Server>): Copies =>
  disk.file === h.files[id] ? h : { ...h, files: { ...h.files, [id]: disk.file } }

type Found = { readonly violation?: Violation }

function withoutCopy({ files }: Copies, told: Told | undefined): Found {
  if (told === undefined) return {}
  const node = Object.keys(files).find((each) => !has(files[each], told.id))
  return node === undefined ? {} : lackOf(told, node, 'did not have it')
}

const lackOf = ({ id, value, writer }: Told, node: NodeId, how: string): Found => ({
  violation: {
    why: `${writer} was told that ${String(value)} is stored, and ${node} ${how}.`,
    nodes: [node],
    entries: [id],
  },
})

/** More names than these are not read, but counted. */
const NAMED = 3

function countText({ counted, wrong, missed }: Count): string {
  const names = missed.length > NAMED ? missed.length : missed.map(({ value }) => String(value)).join(', ')
  return [
    `counted ${counted} record${counted === 1 ? '' : 's'}.`,
    ...(wrong > 0 ? [`Gaps and repetitions among them: ${wrong}.`] : []),
    ...(missed.length > 0 ? [`Missing: ${names}.`] : []),
  ].join(' ')
}

const mistakesIn = ({ wrong, missed }: Count): number => wrong + missed.length

const countedOnce: Invariant<Hearsay> = {
  id: 'counted-once',
  title: 'A reader counts every record once',
  of: 'read',
  start: () => nothingHeard,
  step(before, event, last, now) {
    const h = listen(before, event, last, now)
    if (h.last === null || h.last === before.last || mistakesIn(h.last) === 0) return { state: h }
    return { state: h, violation: { why: `${now.id} ${countText(h.last)}`, nodes: [now.id] } }
  },
}

export const invariants = [acknowledgedEverywhere, countedOnce]

const ofLastCount = (id: string, title: string, unit: string, number: (count: Count) => number): Metric<Hearsay> => ({
  id,
  title,
  unit,
  of: 'read',
  start: () => nothingHeard,
  step: listen,
  value: ({ last }) => last && number(last),
})

/** How often the record that stands most often in one copy stands there. */
const mostOften: Metric<number, Server> = {
  id: 'mostOften',
  title: 'Times that one record is there, at most',
  unit: 'times',
  start: () => 0,
  step(h, _event, before, { context }) {
    const { file } = context.disk
    const last = file.at(-1)
    if (file === before.context.disk.file || !last) return h
    return Math.max(h, file.filter((entry) => entry?.id === last.id).length)
  },
  value: (h) => h,
}

export const measures = [
  ofLastCount('counted', 'Records counted', 'records', ({ counted }) => counted),
  ofLastCount('countedWrong', 'Mistakes in the latest count', 'mistakes', mistakesIn),
  ofLastCount('idsRemembered', 'Ids that the reader remembers', 'ids', ({ known }) => known.length),
  serverOnlyMetric(mostOften),
]

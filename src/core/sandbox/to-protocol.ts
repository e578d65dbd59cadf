import type { BootInfo, ReplicaEntry, Message, NodeState, OperationSpec } from '../engine/protocol.ts'
import type { ProgramProtocol } from '../engine/program-readability.ts'
import { PROGRAM_PROTOCOL_ID } from '../engine/user-program.ts'
import { defineProtocol } from '../protocol-kit/define-protocol.ts'
import type { Data } from './guest-output.ts'
import { furtherFor, noMistakes, oneLeaderPerTerm } from './invariants.ts'
import { createReadability } from './readability.ts'
import { originOf, reactionOf } from './rules.ts'
import type { Sandbox } from './sandbox.ts'
import { declaredAs, placeOf, places, termsOf, type Server } from './definitions.ts'
import { copiesIn, labelOf, marksOf, viewOf } from './view.ts'

/** This file is not named `protocol.ts`: the roster would take it for one that is built in. */

/** Maelstrom's names, and how the checks read them. */
const known: Readonly<Record<string, Omit<OperationSpec, 'op' | 'by' | 'label'>>> = {
  echo: { takes: ['value'], changes: false, template: 'echo ‘{value}’' },
  generate: { takes: [], changes: false },
  broadcast: { takes: ['value'], semantics: 'add', template: 'broadcast ‘{value}’' },
  add: { takes: ['key', 'value'], semantics: 'add' },
  read: { takes: ['key'], semantics: 'read' },
  write: { takes: ['key', 'value'], semantics: 'write' },
  cas: { takes: ['key', 'value'], semantics: 'cas' },
  append: { takes: ['key', 'value'], semantics: 'append' },
}

/** Who has which write is known only where a program says what it holds. */
function operationOf(op: string, holds: boolean): OperationSpec {
  const { semantics: does, ...rest } = known[op] ?? { takes: ['key', 'value'] }
  return {
    op,
    by: 'client',
    label: op.replace(/^[a-z]/, (first) => first.toUpperCase()),
    ...rest,
    ...(holds && does && { semantics: does }),
  }
}

/** A single piece stays the object that it is, so that what was worked out of it is found again. */
const joined = ([first = [], ...others]: readonly (readonly ReplicaEntry[])[]): readonly ReplicaEntry[] =>
  others.length === 0 ? first : first.concat(...others)

const guards = Object.fromEntries(places.map((place) => [`is-${place}`, (server: Server) => placeOf(server) === place]))
const states = Object.fromEntries(
  places.map((place) => [
    place,
    {
      on: { '*': { actions: 'react' } },
      always: places.filter((other) => other !== place).map((other) => ({ guard: `is-${other}`, target: other })),
    },
  ]),
)

const start = ({ self, members, disk, previousContext: before }: BootInfo): Server => ({
  me: self,
  peers: members.filter((id) => id !== self),
  ...(disk !== undefined && { disk: disk as Data }),
  spent: (before as Server | undefined)?.spent ?? { fuel: 0, acts: 0 },
})

/** A leader asks the others first; these write on their own authority. */
const writesAlone = ({ context }: NodeState<Server>): boolean =>
  context.state?.['role'] === 'primary' || context.state?.['role'] === 'master'

/** The engine's protocol for one program. */
export function protocolFrom(sandbox: Sandbox): ProgramProtocol {
  const { top, text, handlers, fuelUsage } = sandbox
  const terms = termsOf(top)
  const served = declaredAs(top, 'serve').map(({ name }) => name)
  const held = declaredAs(top, 'holds')
  const hasRoles = 'role' in top.state
  const hasTerms = 'term' in top.state || 'term' in top.disk
  const isWritten = served.some((op) => op === 'write' || op === 'append' || op === 'add')
  const definition = {
    id: PROGRAM_PROTOCOL_ID,
    // Links bear the run's characters from version 2 on.
    version: 2,
    title: 'A program',
    readsTimeOfDay: served,
    operations: served.map((op) => operationOf(op, held.length > 0)),
    invariants: [noMistakes, ...(hasRoles || hasTerms ? [oneLeaderPerTerm] : [])],
    further: furtherFor(served),
    measures: [],
    start,
    chart: { initial: placeOf(top), states },
    view: ({ context }: NodeState<Server>) => viewOf(context),
    label: labelOf,
    marks: ({ context }: NodeState<Server>) => marksOf(context, held),
    replica: ({ context }: NodeState<Server>) => joined(copiesIn(context, held)),
    replicaInPieces: ({ context }: NodeState<Server>) => copiesIn(context, held),
    replicates: held.length > 0,
    ...(hasRoles && isWritten && { takesWrites: writesAlone }),
  }
  // The names of its events are known only now, so the compiler cannot hold the chart against them.
  const protocol = defineProtocol(terms, { react: reactionOf(sandbox, terms), ...guards }, definition as never)
  const lineOf = (message: Message) => sandbox.linesIn(originOf(message).stack)[0]
  const hasLostType = (message: Message) => originOf(message).losesType === true
  return {
    ...protocol,
    source: { text, handlers, getSendLine: lineOf, hasOverwrittenType: hasLostType, fuelUsage },
    readability: createReadability(top),
  }
}

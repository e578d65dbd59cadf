import { isRecord } from '#core/engine/scenario/errors.ts'
import type { ProtocolDefinition } from '../definition.ts'
import type { Spec } from '../spec.ts'
import { assertKnown, runAt } from './mistakes.ts'

/** The type makes the compiler name a member that is missing here. */
// prettier-ignore
const members: Readonly<Record<keyof ProtocolDefinition<Spec, unknown>, 0>> = {
  // Behavior
  id: 0, version: 0, role: 0, client: 0, operations: 0, validateSetup: 0, diskSchema: 0, whenDiskIsFull: 0,
  admitsServers: 0, adjustsClocks: 0, clientsPickServer: 0, clientsSkipRequests: 0, estimateStepCost: 0,
  byzantine: 0, verifies: 0, positionFields: 0, optionalFields: 0, choiceFields: 0,
  // Checks
  invariants: 0, metrics: 0, optionalChecks: 0, disclaimers: 0, tolerates: 0, assumes: 0, createAssumptionMonitor: 0,
  isRecovering: 0, typicalCluster: 0, replica: 0, replicaChange: 0, keepsLog: 0, replicates: 0, isReplica: 0,
  replicationFactor: 0, pendingPeers: 0, acceptsWrites: 0, clusterOf: 0, repairOverwrites: 0, hasShutDown: 0,
  // Display
  title: 0, leaderTitle: 0, idLabels: 0, label: 0, configWarnings: 0, timeUnit: 0, view: 0, clientView: 0, visuals: 0,
  figure: 0, usesLink: 0, laneLabels: 0, laneBars: 0, rounds: 0, usesDisk: 0, wallClockOps: 0, clientClockFaults: 0,
  isHarmedBySlowClock: 0,
}

const SPEC_PARTS: readonly (keyof Spec)[] = ['messages', 'timers', 'settings', 'safety', 'sentences']
const SETTING_KINDS = ['number', 'range', 'flag', 'choice', 'text']

/** Throws a `ProtocolError` for the mistakes in the arguments of `defineProtocol` that TypeScript would find. */
export function checkDefinition(spec: Spec, machines: unknown, definition: object): void {
  runAt('defineProtocol', () => {
    const isMachine = typeof machines === 'object' && machines !== null && ('Node' in machines || 'select' in machines)
    if (!isMachine)
      throw new TypeError('Its second argument must be a machine from `setup(spec, Node).createMachine(…)`.')

    checkSpec(spec)
    checkMembers({ ...definition })
  })
}

function checkSpec(spec: Spec): void {
  if (SPEC_PARTS.some((part) => spec?.[part] === undefined))
    throw new TypeError('Its first argument must be a spec from `defineSpec`.')
  for (const key of Object.keys(spec)) assertKnown('part of a spec named', key, SPEC_PARTS)

  const hasMessages =
    !Array.isArray(spec.messages) && Object.values(spec.messages).every((kind) => typeof kind?.name === 'string')
  if (!hasMessages) throw new TypeError("Declare the messages as in `messages: { ping: message('PING') }`.")

  const reserved = Object.keys(spec.messages).find((type) => type === 'start' || type === 'op')
  if (reserved !== undefined)
    throw new TypeError(`The simulator sends the event '${reserved}'. Give the message another name.`)

  if (!Array.isArray(spec.timers)) throw new TypeError("Declare the timers as in `timers: ['election']`.")

  for (const [name, setting] of Object.entries(spec.settings)) {
    const isDeclared = SETTING_KINDS.includes(setting?.kind) && 'default' in setting && 'label' in setting
    if (!isDeclared)
      throw new TypeError(
        `Declare the setting as in \`${name}: { kind: 'number', default: 50, min: 1, max: 1000, label: 'Timeout' }\`.`,
      )
  }
}

function checkMembers(definition: Readonly<Record<string, unknown>>): void {
  const { id, invariants = [], operations = [] } = definition

  if (typeof id !== 'string' || !/^[\w-]+$/.test(id))
    throw new TypeError("Its last argument needs an id without spaces, as in `{ id: 'token-ring' }`.")
  for (const key of Object.keys(definition))
    assertKnown('option', key, Object.keys(members), 'The type `ProtocolDefinition` lists the options.')

  if (!Array.isArray(operations) || operations.some((operation) => typeof operation?.op !== 'string'))
    throw new TypeError("Declare the operations as in `operations: [{ op: 'send' }]`.")

  if (!Array.isArray(invariants) || !invariants.every(isInvariant))
    throw new TypeError(
      "Declare the invariants as in `invariants: [always('one-leader', 'At most one leader', holds)]`.",
    )

  const ids = invariants.map((invariant) => invariant.id)
  const repeated = ids.find((other, i) => ids.indexOf(other) < i)
  if (repeated !== undefined) throw new TypeError(`Two invariants have the id '${repeated}'. Give each its own.`)
}

const isInvariant = (value: unknown): value is { readonly id: string } =>
  isRecord(value) &&
  ['id', 'title'].every((key) => typeof value[key] === 'string') &&
  ['start', 'step'].every((key) => typeof value[key] === 'function')

import {
  describeObstacle,
  describeSlowLink,
  describeStopped,
  describeUnreachable,
  explainMissingRule,
  findNextArrival,
  findNoteBeforeResult,
  getDriftPpm,
  getDropped,
  getNewLosses,
  getNewNotes,
  getNotesUntil,
  getPeers,
  getServerIds,
  isClockFault,
  msToMicros,
  type ComparedResult,
  type Micros,
  type NodeId,
  type Result,
  type ResultContext,
  type ResultRules,
  type TraceEventOf,
} from '#kit'
import type { State } from './server.ts'
import type { Config } from './spec.ts'

type Context = ResultContext<State, Config>

const CLOCK_USE =
  'clocks time the heartbeats, the timeout and the leases, and heartbeats still arrive before the timeout'

export const results: ResultRules<State, Config> = {
  question: () => 'Does the failure detector judge every node correctly?',

  clocks: () => CLOCK_USE,

  find(context) {
    const harm = [findDeclaration(context), findHandover(context) ?? findStoppedWork(context)]
    const harmless = context.isRepair ? findRecovery(context) : findTolerance(context)
    return [...harm, harmless].flatMap((result) => result ?? [])
  },

  explain(result, context) {
    if (result.check === 'one-owner-per-task') return explainTwoOwners(result, context)

    // The heartbeats show more than a client's request does.
    if (result.kind === 'tolerated' || result.kind === 'recovered') return null
    const refusal = result.kind === 'rejected' ? findNoteBeforeResult(result, context, 'refuses') : undefined
    if (!refusal) return undefined
    return `${result.fact}, because ${context.names(refusal.node)} has declared ${context.names(String(refusal.values['owner']))} dead`
  },
}

const MISSING_RULES = {
  'one-owner-per-task': {
    leases: 'a timeout cannot tell silence from a crash, and no lease made the old owner stop',
    'count-from-request': 'the old owner counts its lease from the late grant, so it ends too late',
    'look-before-work': 'the old owner did not check its lease before it worked',
  },
}

function explainTwoOwners(result: ComparedResult, context: Context): string | Partial<Result> | undefined {
  const { fact, at } = result
  const hasDrift = getServerIds(at, context).some((id) => getDriftPpm(id, at, context) !== 0)
  const drift = `${fact}, because the clocks run at different speeds, so the old owner’s lease ended too late`
  return explainMissingRule(result, context.config.rules, MISSING_RULES) ?? (hasDrift ? drift : undefined)
}

/** Says whether a suspicion is correct. */
function describeSuspect(monitor: NodeId, peer: NodeId, at: Micros, context: Context): string {
  const isDown = context.run.serversAt(at).some(({ id, up }) => id === peer && up === 'down')
  if (isDown) return `The suspicion is correct: ${describeStopped([peer], at, context)}.`
  const obstacle = describeObstacle(monitor, [peer], at, context) ?? describeSlowLink(at, context)
  if (!obstacle && getDriftPpm(monitor, at, context) > 0)
    return `The suspicion is false: ${context.names(monitor)}’s fast clock shortens its timeout.`
  return `The suspicion is false: ${obstacle ?? 'the node was only silent for longer than the timeout'}, and a timeout cannot tell that from a crash.`
}

const DECLARATION_NOTES = ['dropped', 'droppedAfterProbe']

/** Returns true if the node has the same note at about the same time without the fault. */
const isOnlyShifted = ({ node, note, at, values }: TraceEventOf<'note'>, { baseline, config }: Context): boolean =>
  baseline
    .notes(note)
    .some(
      (usual) =>
        usual.node === node &&
        usual.values['peer'] === values['peer'] &&
        Math.abs(usual.at - at) < msToMicros(config.timeoutMs) / 2,
    )

function findDeclaration(context: Context): Result | undefined {
  const { names } = context
  // A node that is declared dead without the user's faults too says less about them.
  const expected = getPeers(context.baseline.notes(...DECLARATION_NOTES))
  const notes = getNewNotes(context, ...DECLARATION_NOTES).filter((note) => !isOnlyShifted(note, context))
  const note = notes.find(({ values }) => !expected.includes(String(values['peer']))) ?? notes[0]
  if (!note) return undefined
  const { node, at, values } = note
  const peer = String(values['peer'])
  const text = `${names(node)} declared ${names(peer)} dead, because it received no heartbeat for ${values['silentMs']} ms on its own clock`
  return { kind: 'declared-dead', at, nodes: [peer], text, detail: describeSuspect(node, peer, at, context) }
}

function findHandover(context: Context): Result | undefined {
  const { config, names } = context
  const note = getNewNotes(context, 'handsOver').find((other) => !isOnlyShifted(other, context))
  if (!note) return undefined
  const { node, at, values } = note
  const old = String(values['old'])
  const wait = config.rules.leases ? 'and waited for its lease to expire' : 'without waiting for a lease'
  const text = `${names(node)} moves task ${values['task']} to ${names(String(values['next']))}, after it declared ${names(old)} dead ${wait}`
  return {
    kind: context.isRepair ? 'recovered' : 'failover',
    at,
    nodes: [old],
    text,
    detail: describeSuspect(node, old, at, context),
  }
}

function findStoppedWork(context: Context): Result | undefined {
  const { run, from, isRepair, names } = context
  const monitor = run.serversAt(from).find((server) => server.context.kind === 'monitor')
  if (!monitor) return undefined

  const [expiry] = getNewNotes(context, 'leaseOver')
  if (!expiry) {
    const obstacle = describeStopped([monitor.id], from, context)
    if (!obstacle) return undefined
    return {
      kind: 'blocked',
      at: from,
      nodes: [monitor.id],
      text: `${obstacle}, so no node detects failures or renews leases`,
    }
  }
  const { node, at, values } = expiry
  const stop = `${names(node)} stopped working on task ${values['task']}`
  const resumption = run.notes('takesTask').find((note) => note.node === node && note.at > at)
  if (resumption && isRepair) return undefined
  if (resumption)
    return {
      kind: 'delayed',
      at: resumption.at,
      nodes: [node],
      text: `${stop} for a while, because its lease expired before the renewal arrived`,
    }

  const obstacle = describeUnreachable(node, [monitor.id], at, context) ?? describeSlowLink(at, context)
  return {
    kind: 'blocked',
    at,
    nodes: [node],
    text: `${stop}, because its lease expired without a renewal${obstacle ? `: ${obstacle}` : ''}`,
  }
}

function findRecovery(context: Context): Result | undefined {
  const { run, names } = context
  const note = run.notes('back', 'takesTask').find((other) => !isOnlyShifted(other, context))
  if (note) {
    const { node, at, values } = note
    const text =
      note.note === 'back'
        ? `${names(node)} receives a heartbeat from ${names(String(values['peer']))} again, and no longer considers it dead`
        : `${names(node)} gets a lease, and works on task ${values['task']}`
    return { kind: 'recovered', at, nodes: [node], text }
  }
  const beat = run.events.find((event) => event.kind === 'deliver' && event.message.type === 'beat')
  return (
    beat && {
      kind: 'recovered',
      at: beat.at,
      nodes: [],
      text: 'heartbeats arrive in time, so this fault gets no further node declared dead',
    }
  )
}

function findTolerance(context: Context): Result | undefined {
  const { run, from, config, names } = context
  const dropped = getDropped(context)
  const next = dropped && findNextArrival(dropped, context)
  if (next && dropped.message.type === 'beat')
    return {
      kind: 'tolerated',
      at: next.at,
      nodes: [dropped.to],
      text: `${names(dropped.from)}’s next heartbeat arrives before the timeout, so one lost heartbeat causes no suspicion`,
    }
  if (next && dropped.message.type === 'grant')
    return {
      kind: 'tolerated',
      at: next.at,
      nodes: [dropped.to],
      text: `every heartbeat renews the lease, so ${names(dropped.to)} gets the next renewal in time`,
    }

  const { delayed } = context
  if (delayed?.message.type === 'beat') {
    const text = `${names(delayed.from)}’s late heartbeat causes no suspicion, because ${names(delayed.to)} gets one within its timeout of ${config.timeoutMs} ms`
    const isSuspected = getPeers(getNotesUntil(delayed.at, context, ...DECLARATION_NOTES)).includes(delayed.from)
    if (!isSuspected) return { kind: 'tolerated', at: delayed.at, nodes: [delayed.from], text }
  }

  const at = from + msToMicros(config.timeoutMs)
  if (at > run.to) return undefined
  return { kind: 'tolerated', at, nodes: [], text: isClockFault(context) ? CLOCK_USE : describeNoSuspicion(context) }
}

function describeNoSuspicion(context: Context): string {
  const { do: fault } = context.action
  if (fault === 'duplicate') return 'a duplicate only repeats what its receiver knows, so it causes no suspicion'

  const stopsNone = ['crash', 'pause', 'cut', 'partition'].includes(fault) && getNewLosses(context).length === 0
  return stopsNone
    ? 'the failure detector sees only missing heartbeats, and this fault stops none that would have arrived'
    : 'this fault gets no further node declared dead, because that takes a whole timeout without news of a trusted node'
}

import type {
  Pseudocode,
  PseudocodeLineEvaluation,
  PseudocodeHandledEvent,
} from '../../../core/engine/pseudocode-types.ts'
import { getNotesEmittedInStep } from '../../../core/protocol-kit/read-step-effects.ts'
import { microsToMs, type Micros } from '../../../core/engine/protocol.ts'
import { getPhiWindowIfReady } from './definitions.ts'
import type { HeartbeatConfig, HeartbeatEventOf, HeartbeatInputEvent, HeartbeatState } from './definitions.ts'
import { getOverduePeers, getSuspicionDeadlines } from './failure-detector.ts'
import { getTaskReassignmentTime, getKeyOwner } from './rules.ts'

/** The leases follow Gray and Cheriton 1989, and the indirect probes follow §3.1 of the SWIM paper. */
const text = `
# Failure detector
every heartbeat interval                     @ do:broadcastHeartbeat routine only:watch=everyone
  send a heartbeat to all other nodes
worker: every heartbeat interval             @ do:requestWorkerTaskLease !on:invite routine only:watch=first
  send heartbeat(sentAt) to the monitor
on a heartbeat from p                        @ on:beat set:peers routine
  lastHeard[p] := now                        @ eval:heard routine
  if p was declared dead, trust it again     @ note:back
  renew p’s lease on its tasks               @ send:grant routine only:watch=first
when now − lastHeard[p] ≥ timeout            @ on:silenceTimeout set:peers eval:overdue
  if p’s window is full, the timeout is when φ reaches the threshold   @ eval:isWindowFull only:detector=accrual
  ask k trusted nodes to probe p             @ send:probe eval:helpers only:watch=everyone only:helpers
  if there are none, declare p dead          @ note:dropped only:watch=everyone only:helpers
  declare p dead                             @ note:dropped only:watch=everyone only:!helpers
  declare p dead                             @ note:dropped only:watch=first
on probe(p), ping p                          @ do:relayIndirectProbe only:watch=everyone only:helpers
on ping, send a pong                         @ do:handleHeartbeatProbePing only:watch=everyone only:helpers
on p’s pong, send the asker a probe ack      @ do:relayPongToProber only:watch=everyone only:helpers
on a probe ack for p                         @ note:reachedThrough only:watch=everyone only:helpers
  lastHeard[p] := now, route via the helper  @ eval:reached
on probe timeout, declare p dead             @ on:probeTimeout set:peers eval:unreached only:watch=everyone only:helpers

# Leases
for each task of a dead worker               @ timer:handover | note:handsOver eval:orphanedTask only:watch=first
  once its lease and the margin are over     @ eval:leaseIsOver rule:leases
  give it to the least loaded worker         @ note:handsOver eval:newOwner
worker: on a new task, heartbeat now         @ on:invite send:beat only:watch=first
worker: on lease(tasks, sentAt)              @ on:grant routine only:watch=first
  ignore it if outdated or expired           @ !set:lease eval:ignoredGrant
  expiry := now + lease duration             @ set:lease routine only:leases
    − (now − sentAt)                         @ eval:expiry routine rule:count-from-request
  start the new tasks                        @ note:takesTask
  stop the tasks that are not listed         @ note:losesTask
worker: for each unit of work                @ on:workTimeout routine only:watch=first
  if now ≥ expiry, stop instead              @ eval:isExpired rule:look-before-work only:leases
  work on each task                          @ set:work routine
worker: at expiry, stop all tasks            @ on:leaseTimeout set:lease eval:expired rule:leases only:watch=first

## Startup and client requests
on start, lastHeard[p] := now for all p      @ on:start set:peers routine
  assign the tasks, or load them from disk   @ do:startHeartbeatMonitor routine only:watch=first
on a request for node p                      @ on:request eval:requestedNode
  if p is this node, respond                 @ send:response !note:refuses
  if p is declared dead, reject it           @ note:refuses
  otherwise forward it toward p              @ send:forward
on a forwarded request, answer or pass it on @ on:forward
on its response, pass it back                @ on:answer
`

type Step<Type extends HeartbeatInputEvent['type'] = HeartbeatInputEvent['type']> = PseudocodeHandledEvent<
  HeartbeatState,
  HeartbeatEventOf<Type>
>

const formatMs = (us: Micros): string => `${Math.round(microsToMs(us))} ms`

/** Returns the task to explain: the first that this step reassigns, or else the first that a dead worker still has. */
function findOrphanedTask({ before, after }: Step) {
  const tasks = Object.entries(before.disk ?? {}).filter(([, { node }]) => after.peers[node]?.status === 'dropped')
  const [task, owner] = tasks.find(([name, { node }]) => after.disk?.[name]?.node !== node) ?? tasks[0] ?? []
  return owner && { task, worker: owner.node }
}

const describeExpiry = ({ before, event }: Step): string =>
  `now is ${formatMs(event.mono)}, expiry is ${formatMs(before.lease?.expiresAt ?? 0)}`

const evaluators = {
  heard: ({ event }: Step<'beat'>) => `lastHeard[${event.from}] is ${formatMs(event.mono)}`,
  overdue({ before, event }: Step): PseudocodeLineEvaluation {
    const [[id, deadline] = ['', 0]] = getSuspicionDeadlines(before.peers, 'trusted', event.config)
    const last = before.peers[id]?.lastHeartbeatAt
    if (last === undefined) return true
    const others = getOverduePeers(before, 'trusted', event).length - 1
    const values = `${id}: silent for ${formatMs(event.mono - last)}, timeout is ${formatMs(deadline - last)}`
    return `${values}${deadline > event.mono ? '; the timer fired early' : ''}${others > 0 ? `; and ${others} more` : ''}`
  },
  isWindowFull({ before, event: { config } }: Step): PseudocodeLineEvaluation {
    const peer = before.peers[getSuspicionDeadlines(before.peers, 'trusted', config)[0]?.[0] ?? '']
    if (peer && getPhiWindowIfReady(peer, config)) return [true, `the threshold is ${config.phiThreshold}`]
    return [false, `${peer?.arrivals?.intervals.length ?? 0} of ${config.phiWindow} intervals: fixed timeout`]
  },
  helpers: (step: Step) => `sent to ${getNotesEmittedInStep(step, 'probes')[0]?.['helpers']}`,
  reached: ({ event }: Step<'reached'>) => `${event.from} reached ${event.message.target}`,
  unreached: ({ before, event }: Step) => getOverduePeers(before, 'probed', event).join(', ') || true,
  orphanedTask(step: Step): PseudocodeLineEvaluation {
    const found = findOrphanedTask(step)
    return found && `${found.worker} has task ${found.task}`
  },
  leaseIsOver(step: Step): PseudocodeLineEvaluation {
    const { mono, config } = step.event
    const safeAt = getTaskReassignmentTime(step.before, findOrphanedTask(step)?.worker ?? '', config)
    return [mono >= safeAt, `now is ${formatMs(mono)}, safe from ${formatMs(safeAt)}`]
  },
  newOwner: (step: Step) =>
    getNotesEmittedInStep(step, 'handsOver')
      .map(({ task, next }) => `task ${task} goes to ${next}`)
      .join(', '),
  ignoredGrant: ({ before, event: { message, mono } }: Step<'grant'>) =>
    message.askedAt < (before.lease?.requestedAt ?? 0)
      ? 'a newer lease has already arrived'
      : `sentAt is ${formatMs(message.askedAt)}, now is ${formatMs(mono)}`,
  expiry: ({ after, event }: Step<'grant'>) =>
    `sentAt is ${formatMs(event.message.askedAt)}, expiry is ${formatMs(after.lease?.expiresAt ?? 0)}`,
  isExpired: (step: Step): PseudocodeLineEvaluation =>
    Boolean(step.before.lease?.assignments.length) && [step.has('note:leaseOver'), describeExpiry(step)],
  expired: describeExpiry,
  requestedNode: ({ before, event }: Step<'request'>) => `p is ${getKeyOwner(event.message.key ?? '', before.members)}`,
}

export const pseudocode: Pseudocode = {
  model: ({ watch }: HeartbeatConfig) => ({
    timing:
      watch === 'first'
        ? 'asynchronous, so a live node can be declared dead; leases need bounded clock drift'
        : 'asynchronous, so a live node can be declared dead',
    links: 'may lose, duplicate and reorder messages',
    failures: 'crash-recovery',
  }),
  text,
  evaluators,
}

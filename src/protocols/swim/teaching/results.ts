import { areConnected, msToMicros, type Micros, type NodeId, type NoteEvent } from '#kit'
import {
  because,
  definePremises,
  describeObstacle,
  describeStopped,
  describeTiming,
  findNoServers,
  findOnset,
  getCopy,
  getNewLosses,
  getNewNotes,
  getNotesUntil,
  getPeer,
  getPeers,
  getRunningServers,
  getTarget,
  isClockFault,
  type ObservedRun,
  type OwnFinding,
  type ResultContext,
  type ResultRules,
  type Wording,
} from '#result-kit'
import { getEntry, type Config, type NoteName, type State } from '../member.ts'

type Context = ResultContext<State, Config, NoteName>
type Note = NoteEvent<NoteName>

export const results: ResultRules<State, Config, NoteName> = {
  premises: definePremises({
    gaveUp: { 'suspects|heardSuspicion': ['node', 'peer'] },
  }),
  question: () => 'Do the members find out correctly which of them are alive?',

  clocks: describeClocks,

  find(context) {
    const stopped = findNoServers(context.from, GROUP, NO_MEMBERS, context)
    if (stopped) return [stopped]
    if (context.actionIsRepair) return [findRecovery(context) ?? findRemovedMember(context) ?? findDeclaration(context)]

    return [findDeclaration(context) ?? findSuspicion(context) ?? findSavedProbe(context) ?? findNoSuspicion(context)]
  },

  // A member's state is the phase of its probe, and `find` reports how the probes end.
  review: ({ kind, request }) => (kind === 'side-effect' && !request ? 'dismiss' : undefined),
}

const DECLARATIONS: readonly NoteName[] = ['gaveUp', 'buries']
const GROUP = { type: 'membership' }
const NO_MEMBERS = 'no member is running, so none is left to probe the others or declare them dead'

const aboutMember = (id: NodeId) => ({ subject: { type: 'member', id }, nodes: [id] })

/** Returns the status of `peer` in the membership list of `node`. */
function getStatus(node: NodeId, peer: NodeId, at: Micros, run: ObservedRun<State, NoteName>) {
  const member = run.serversAt(at).find(({ id }) => id === node)
  return (member && getEntry(member.context, peer)?.is) ?? 'alive'
}

function describeClocks(context: Context): string {
  const { run, previous, names } = context
  const target = getTarget(context) ?? ''
  const countProbes = ({ events }: ObservedRun<State, NoteName>) =>
    events.filter((event) => event.kind === 'timer' && event.node === target && event.name === 'period').length

  const extra = countProbes(run) - countProbes(previous)
  if (extra > 1)
    return `${names(target)} probes more often and times out sooner, which raises the risk of a false positive`
  if (extra < -1)
    return `${names(target)} probes less often and waits longer for acks, so it would detect a crash later`
  return 'SWIM uses clocks only for its probe and suspicion timeouts, and incarnation numbers order the updates'
}

// Suspicions and declarations

/** Returns the note that says most about the action. Any fault shifts the accusations that are made anyway. */
function findNewAccusation(context: Context, ...names: readonly NoteName[]): Note | undefined {
  const { baseline } = context
  const target = getTarget(context)
  const notes = getNewNotes(context, ...names).filter(
    (note) => getStatus(note.node, getPeer(note), baseline.to, baseline) !== 'dead',
  )
  if (notes.length === 0) return undefined

  const usual = getPeers(baseline.notes(...names))
  const losses = getNewLosses(context)
  const followsLoss = (note: Note) =>
    losses.some(({ from, to, why }) => why === 'blocked' && from === note.node && to === getPeer(note))
  return (
    notes.find((note) => (isClockFault(context) ? note.node : getPeer(note)) === target) ??
    notes.find(followsLoss) ??
    notes.find((note) => !usual.includes(getPeer(note)))
  )
}

/** Returns the fault of timing without which the note's node considers the peer alive. */
function describeHaste(note: Note, context: Context): string | undefined {
  const { node, at } = note
  const peer = getPeer(note)
  const occursIn = (other: ObservedRun<State, NoteName>) => getStatus(node, peer, other.to, other) !== 'alive'
  return describeTiming({ nodes: [node, peer], at, occursIn }, context)
}

function findDeclaration(context: Context): OwnFinding | undefined {
  const note = findNewAccusation(context, ...DECLARATIONS)
  if (!note) return undefined

  const describe = () => describeDeclaration(note, context)
  return { kind: 'declared-dead', at: note.at, ...aboutMember(getPeer(note)), events: [note.id], describe }
}

function describeDeclaration(note: Note, context: Context): Wording {
  const { run, config, names } = context
  const { node, at, values } = note
  const peer = getPeer(note)
  const wasSuspected = note.note === 'gaveUp'

  const fact = `${names(node)} declared ${names(peer)} dead`
  const text = wasSuspected
    ? because(fact, `it was suspected, and no refutation arrived within ${values['waitedMs']} ms`)
    : because(fact, 'its probe got no direct or indirect ack in time')
  const isDown = run.serversAt(at).some(({ id, up }) => id === peer && up === 'down')
  if (isDown) return { text, remark: `That is correct: ${describeStopped([peer], at, context)}` }

  const since = at - msToMicros(config.periodMs + (wasSuspected ? config.suspicionMs : 0))
  const obstacle = describeObstacle(
    { node, peers: [peer], since, until: at, needs: ({ why }) => why !== 'dropped' },
    context,
  )
  if (obstacle) return { text, remark: `This is a false positive: ${names(peer)} is alive, but ${obstacle}` }

  const haste = describeHaste(note, context)
  return {
    text: haste ? because(`${fact} before ${wasSuspected ? 'a refutation' : 'an ack'} arrived`, haste) : text,
    remark: `This is a false positive: ${names(peer)} is alive`,
  }
}

function findSuspicion(context: Context): OwnFinding | undefined {
  const { run, names } = context
  const note = findNewAccusation(context, 'suspects')
  if (!note) return undefined

  const peer = getPeer(note)
  const refutation = run.notes('objects').find(({ node, at }) => node === peer && at >= note.at)
  const describe = () => {
    const haste = refutation && describeHaste(note, context)
    const suspicion = `${names(note.node)} suspected ${names(peer)} ${haste ? `because ${haste}` : 'after a failed probe'}`
    return refutation ? `${suspicion}, but ${names(peer)} refutes that with a higher incarnation number` : suspicion
  }

  const { at, id } = refutation ?? note
  return { kind: refutation ? 'tolerated' : 'side-effect', at, ...aboutMember(peer), events: [id], describe }
}

// Harmless faults

/** Returns the ack that ends a probe whose ping has timed out, if it arrives within the protocol period. */
function findLateAck(timeout: Note, { run }: Context) {
  const end = run.events.find(
    (event) => event.kind === 'state' && event.node === timeout.node && event.step > timeout.step,
  )
  const ack = end && run.eventAt(end.cause)
  return ack?.kind === 'deliver' ? ack : undefined
}

function findSavedProbe(context: Context): OwnFinding | undefined {
  const { previous, names } = context
  const isUsual = (note: Note) =>
    previous.notes('asksOthers').some((usual) => usual.node === note.node && getPeer(usual) === getPeer(note))
  const timeout = getNewNotes(context, 'asksOthers').find((note) => !isUsual(note) && findLateAck(note, context))
  const ack = timeout && findLateAck(timeout, context)
  if (!timeout || !ack) return undefined

  const peer = getPeer(timeout)
  const helper = ack.messageId.from
  const describe = () => {
    const rescue =
      helper === peer
        ? 'the ack arrives before the protocol period ends'
        : `an indirect probe through ${names(helper)} gets an ack`
    return `${names(timeout.node)}’s ping to ${names(peer)} times out, but ${rescue}`
  }
  return { kind: 'tolerated', at: ack.at, ...aboutMember(peer), events: [timeout.id, ack.id], describe }
}

function findNoSuspicion(context: Context): OwnFinding | undefined {
  const { run, previous, from, config } = context
  const isUsual = (peer: NodeId) => getPeers(previous.notes('suspects', ...DECLARATIONS)).includes(peer)
  if (!getPeers(run.notes('suspects', ...DECLARATIONS)).every(isUsual)) return undefined

  const at = Math.min(run.to, from + 2 * msToMicros(config.periodMs))
  return { kind: 'tolerated', at, subject: GROUP, nodes: [], describe: () => describeNoSuspicion(at, context) }
}

function describeNoSuspicion(at: Micros, context: Context): string {
  const { run, names, formatMessage } = context
  if (isClockFault(context)) return describeClocks(context)

  const copy = getCopy(context)
  if (copy && copy.at <= at)
    return `${names(copy.node)} gets a duplicate ${formatMessage(copy.message)}, but a member ignores the updates that it already has`

  const target = getTarget(context)
  const others = getRunningServers(at, context).filter(({ id }) => id !== target)
  if (target !== undefined && others.every(({ id }) => getStatus(id, target, at, run) !== 'alive'))
    return `the other members suspect ${names(target)} or list it as dead anyway`
  return 'no further member is suspected, which would take the failure of a direct probe and of all indirect ones'
}

// Repairs

/** Returns the running members that list a member as suspected or dead, although they can reach that member. */
function getFalseEntries(at: Micros, context: Context) {
  const world = context.run.worldAt(at)
  const running = getRunningServers(at, context)
  const isRunning = (peer: NodeId) => running.some(({ id }) => id === peer)

  return running
    .flatMap(({ id, context: list }) => Object.entries(list.changedEntries).map(([peer, { is }]) => ({ id, peer, is })))
    .filter(({ id, peer, is }) => is !== 'alive' && isRunning(peer) && areConnected(world, id, peer))
}

function findRemovedMember(context: Context): OwnFinding | undefined {
  const { run, config, names } = context
  const entry = getFalseEntries(run.to, context).find(({ is }) => is === 'dead')
  if (!entry || !config.deathIsFinal) return undefined

  const { id, peer } = entry
  const at = findOnset(context, (time) => getStatus(id, peer, time, run) === 'dead') ?? run.to
  const describe = () => `${names(id)} lists ${names(peer)} as dead, because a dead member is removed permanently`
  return { kind: 'declared-dead', at, ...aboutMember(peer), describe }
}

/** With another fault, the lists may never be all correct. Then a refutation shows the effect of the repair. */
function findRecovery(context: Context): OwnFinding | undefined {
  const { run, from } = context
  const isCorrect = (at: Micros) => getFalseEntries(at, context).length === 0
  const accusations = run.notes('suspects', 'heardSuspicion', 'heardDeath', ...DECLARATIONS)
  const lastErrorAt = accusations.findLast((note) => !isCorrect(note.at))?.at ?? from

  const isSettled = lastErrorAt < run.to - (run.to - from) / 4
  const at = isSettled ? findOnset(context, (time) => time >= lastErrorAt && isCorrect(time)) : undefined
  if (at === undefined) return findRevival(context)

  const describe = () => explainRecovery('all members that reach each other list each other as alive', at, context)
  return { kind: 'recovered', at, subject: GROUP, nodes: [], describe }
}

function findRevival(context: Context): OwnFinding | undefined {
  const { run, previous, config, names } = context
  const isNew = (note: Note) => getStatus(note.node, getPeer(note), previous.to, previous) === 'dead'
  const note = config.deathIsFinal ? undefined : run.notes('heardLife').find(isNew)
  if (!note) return undefined

  const describe = () =>
    explainRecovery(`${names(note.node)} learned that ${names(getPeer(note))} is alive`, note.at, context)
  return { kind: 'recovered', at: note.at, ...aboutMember(getPeer(note)), events: [note.id], describe }
}

function explainRecovery(fact: string, at: Micros, context: Context): Wording {
  const notes = getNotesUntil(at, context, 'heardLife')
  const wasDead = (note: Note) => getStatus(note.node, getPeer(note), note.at - 1, context.run) === 'dead'
  if (!notes.some(wasDead))
    return because(fact, notes.length > 0 && 'a higher incarnation number overrides a suspicion')

  return {
    text: because(fact, 'a higher incarnation number overrides a death'),
    remark: isRejoinedByPing(context)
      ? 'The group heals only because this version pings dead members, whereas the paper’s SWIM stays split'
      : 'This version lets a dead member return, whereas a death is final in the paper',
  }
}

/** Returns true if the first message between two sides that list each other as dead is sent after the repair. */
function isRejoinedByPing(context: Context): boolean {
  const { run, from } = context
  const running = getRunningServers(from, context).map(({ id }) => id)
  const isDead = (node: NodeId, peer: NodeId) => getStatus(node, peer, from, run) === 'dead'
  const side = running.filter((id) => !isDead(running[0] ?? id, id))
  const others = running.filter((id) => !side.includes(id))
  if (others.length === 0 || !side.every((a) => others.every((b) => isDead(a, b) && isDead(b, a)))) return false

  const first = run.events
    .filter((event) => event.kind === 'deliver')
    .find(({ messageId }) => side.includes(messageId.from) !== side.includes(messageId.to))
  return first !== undefined && first.messageId.sentAt >= from
}

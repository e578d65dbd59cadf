import {
  areConnected,
  describeObstacle,
  describeUnreachable,
  findLasting,
  getDriftPpm,
  getField,
  getNewNotes,
  getPeers,
  getRunningServers,
  getTarget,
  isClockFault,
  msToMicros,
  type Micros,
  type Result,
  type ResultContext,
  type ResultRules,
  type TraceEventOf,
} from '#kit'
import { getEntry, type Config, type State } from './member.ts'

type Context = ResultContext<State, Config>

export const results: ResultRules<State, Config> = {
  question: () => 'Do the members find out correctly which of them are alive?',

  clocks: describeClocks,

  find(context) {
    const alone = findTooFewMembers(context)
    if (alone) return [findDeclaration(context) ?? alone]

    const result = context.isRepair
      ? findRecovery(context)
      : (findDeclaration(context) ?? findRefutation(context) ?? findTolerance(context))
    return result ? [result] : []
  },
}

function describeClocks({ action, names }: Context): string {
  if (action.do !== 'drift' || action.driftPpm === 0)
    return 'SWIM uses clocks only for its probe and suspicion timeouts, and incarnation numbers order the updates'

  const name = names(action.node)
  return action.driftPpm > 0
    ? `${name}’s fast clock makes it probe more often and time out sooner, which raises the risk of a false positive`
    : `${name}’s slow clock makes it probe less often and wait longer for acks, so it would detect a crash later`
}

function findTooFewMembers(context: Context): Result | undefined {
  const { from: at, names } = context
  const [first, second] = getRunningServers(at, context)
  if (second) return undefined
  const text = first
    ? `${names(first.id)} is the only running member, so no other member answers its probes`
    : 'no member is running, so none is left to probe the others or declare them dead'
  return { kind: 'blocked', at, nodes: first ? [first.id] : [], text }
}

function findDeclaration(context: Context): Result | undefined {
  const { run, baseline, names } = context
  const usual = getPeers(baseline.notes('gaveUp', 'buries'))
  const notes = getNewNotes(context, 'gaveUp', 'buries')
  const isCutOff = ({ node, at, values }: TraceEventOf<'note'>, side: Context['run']) =>
    !areConnected(side.worldAt(at), node, String(values['peer']))
  const isHasty = ({ node, at, values }: TraceEventOf<'note'>) =>
    getDriftPpm(node, at, context) > 0 && !describeUnreachable(node, [String(values['peer'])], at, context)

  // Any fault shifts the time at which a member is declared dead that is declared dead anyway.
  const note =
    notes.find(({ values }) => values['peer'] === getTarget(context)) ??
    notes.find((other) => isClockFault(context) && other.node === getTarget(context) && isHasty(other)) ??
    notes.find((other) => isCutOff(other, run) && !isCutOff(other, baseline)) ??
    notes.find(({ values }) => !usual.includes(String(values['peer'])))
  if (!note) return undefined

  const { node, at, values } = note
  const peer = String(values['peer'])
  const reason =
    note.note === 'buries'
      ? 'it answered neither a direct nor an indirect probe'
      : `it was suspected, and no refutation arrived within ${values['waitedMs']} ms`
  const isDown = run.serversAt(at).some(({ id, up }) => id === peer && up === 'down')
  const obstacle = describeUnreachable(node, [peer], at, context)
  const detail = isDown
    ? `${names(peer)} has crashed, so it answers neither direct nor indirect probes.`
    : `This is a false positive${obstacle ? `: ${obstacle}, and SWIM cannot tell that from a crash` : `: ${names(peer)} is alive`}.`
  const isEarly = !obstacle && getDriftPpm(node, at, context) > 0
  const awaited = note.note === 'buries' ? 'an ack' : 'a refutation'
  const cause = isEarly ? `${names(node)}’s fast clock made it time out before ${awaited} arrived` : reason
  return {
    kind: 'declared-dead',
    at,
    nodes: [peer],
    text: `${names(node)} declared ${names(peer)} dead, because ${cause}`,
    detail,
  }
}

function findRefutation(context: Context): Result | undefined {
  const [suspicion] = getNewNotes(context, 'suspects')
  const note = context.run.notes('objects').find(({ node }) => node === suspicion?.values['peer'])
  if (!suspicion || !note || note.at < suspicion.at) return undefined

  const { node, at } = suspicion
  const peer = context.names(note.node)
  const isEarly = getDriftPpm(node, at, context) > 0 && !describeObstacle(node, [note.node], at, context)
  const cause = isEarly ? 'because its fast clock ended the probe before an ack arrived' : 'after a failed probe'
  const text = `${context.names(node)} suspected ${peer} ${cause}, but ${peer} refutes that with a higher incarnation number`
  return { kind: 'tolerated', at: note.at, nodes: [note.node], text }
}

function findTolerance(context: Context): Result | undefined {
  const { run, from, config, action, names } = context
  const periodEnd = Math.min(run.to, from + 2 * msToMicros(config.periodMs))
  if (isClockFault(context)) return { kind: 'tolerated', at: periodEnd, nodes: [], text: describeClocks(context) }

  for (const { node, at, values } of getNewNotes(context, 'asksOthers')) {
    const peer = String(values['peer'])
    const ack = run.events.find(
      (event) =>
        event.kind === 'deliver' && event.at > at && event.node === node && getField(event.message, 'of') === peer,
    )
    if (ack?.kind !== 'deliver' || ack.at > at + msToMicros(config.periodMs)) continue
    const helper = ack.messageId.from
    const text =
      helper === peer
        ? `${names(peer)}’s ack is late, but reaches ${names(node)} before any member is declared dead`
        : `${names(node)}’s ping to ${names(peer)} times out, but an indirect probe through ${names(helper)} gets an ack`
    return { kind: 'tolerated', at: ack.at, nodes: [peer], text }
  }
  const text =
    action.do === 'duplicate'
      ? 'a duplicate only repeats membership updates, and a member ignores those that it already has'
      : `this fault gets no further member declared dead, because that takes ${config.rules['suspect-first'] ? 'a failed probe and a suspicion that is not refuted' : 'the failure of a direct probe and of all indirect ones'}`
  return { kind: 'tolerated', at: periodEnd, nodes: [], text }
}

/** Returns a running member that lists a member as suspected or dead, although it can reach that member. */
function findFalseEntry(at: Micros, { run }: Context) {
  const world = run.worldAt(at)
  const running = run.serversAt(at).filter(({ up }) => up === 'up')
  for (const { id, context: list } of running) {
    for (const { id: peer } of running) {
      const status = getEntry(list, peer)?.is ?? 'alive'
      if (status !== 'alive' && areConnected(world, id, peer)) return { id, peer, status }
    }
  }
  return undefined
}

function findRecovery(context: Context): Result | undefined {
  const { run, config, names } = context
  const wrong = findFalseEntry(run.to, context)
  if (wrong?.status === 'dead' && config.deathIsFinal) {
    const text = `${names(wrong.id)} lists ${names(wrong.peer)} as dead, because a dead member is removed permanently`
    const isDead = (at: Micros) =>
      run.serversAt(at).some(({ id, context: list }) => id === wrong.id && getEntry(list, wrong.peer)?.is === 'dead')
    const lasting = findLasting(context, (at) => (isDead(at) ? text : undefined))
    return lasting && { kind: 'declared-dead', nodes: [wrong.peer], ...lasting }
  }
  if (wrong) return findDeclaration(context)

  const [refutation] = run.notes('objects')
  const fact = 'all members that reach each other list each other as alive'
  const text = refutation
    ? `${fact}, because a higher incarnation number overrides a suspicion or a death`
    : `${fact}, because their probes get acks`
  const lasting = findLasting(context, (at) =>
    at >= (refutation?.at ?? 0) && !findFalseEntry(at, context) ? text : undefined,
  )
  return lasting && { kind: 'recovered', nodes: [], ...lasting }
}

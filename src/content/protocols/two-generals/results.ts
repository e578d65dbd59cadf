import {
  describeDelay,
  describeLossCause,
  describeUnreachable,
  describeWrongClock,
  isClockFault,
  type Micros,
  type NodeState,
  type Result,
  type ResultContext,
  type ResultRules,
} from '#kit'
import { getMessageName, getMissingMessages, type Config, type State } from './protocol.ts'

type Context = ResultContext<State, Config>
type General = NodeState<State>

const CLOCK_USE = 'the generals time the night by their own clocks'
const DAWN_NOTES = ['attacks', 'attacksUnconfirmed', 'staysInCamp']

export const results: ResultRules<State, Config> = {
  question: () => 'Do both generals attack at dawn?',

  clocks: () => `${CLOCK_USE}, and the same messages arrive within it`,

  find(context) {
    const dawn = context.run.notes(...DAWN_NOTES).at(-1)
    if (dawn) return describeDawn(dawn.at, context)
    const isAnyRunning = context.run.serversAt(context.from).some(({ up }) => up === 'up')
    return isAnyRunning
      ? []
      : [{ kind: 'blocked', at: context.from, nodes: [], text: 'neither general is running to attack' }]
  },

  explain({ kind, check, at }, context) {
    if (kind === 'unchanged' && !isClockFault(context))
      return 'a general decides only by the messages that arrive before dawn, and each decides as it would anyway'

    if (!check) return undefined

    const dawns = context.run.notes(...DAWN_NOTES)
    if (dawns.some((dawn) => dawn.at <= at))
      return check === 'no-attack-without-messages' ? undefined : explainStaying(at, context)

    // The violation is from an earlier night. It counts only if the generals disagree again.
    const dawnAt = dawns.at(-1)?.at ?? at
    const isAttacking = context.run.serversAt(dawnAt).some(({ leaf }) => leaf.path === 'attacking')
    const text = check === 'same-decision' && dawnAt > at && isAttacking && explainStaying(dawnAt, context)
    return text ? { at: dawnAt, text } : null
  },
}

function explainStaying(at: Micros, context: Context): string | undefined {
  const generals = context.run.serversAt(at)
  const [stayer] = getStayers(generals)
  if (!stayer) return undefined

  const missing = describeMissing(stayer, at, context)
  const attacker = generals.find(({ leaf }) => leaf.path === 'attacking')
  if (!attacker) return `neither general attacks, because ${missing}`
  const name = context.names(attacker.id)
  return `${name} attacks alone, because ${missing}, and no acknowledgement tells ${name} so`
}

/** Returns the generals that do not attack. The first one lacks the earliest message. */
const getStayers = (generals: readonly General[]): readonly General[] =>
  generals
    .filter(({ up, leaf }) => up === 'up' && leaf.path === 'notAttacking')
    .toSorted((a, b) => (getMissingMessages(a.context)[0] ?? 0) - (getMissingMessages(b.context)[0] ?? 0))

function describeMissing({ id, context: general }: General, at: Micros, context: Context): string {
  const { run, names } = context
  const name = getMessageName(getMissingMessages(general)[0] ?? 1)
  const wrongClock = describeWrongClock([id, general.other], at, context)
  const isIgnored = run
    .notes('tooLate')
    .some((note) => note.node === id && note.at <= at && note.values['name'] === name)
  if (wrongClock && isIgnored) return `${wrongClock}, so ${names(id)} ignores ${name} as not belonging to this night`

  const lost = run.undelivered.findLast((message) => message.to === id && message.at <= at && message.why === 'dropped')
  const cause = describeUnreachable(id, [general.other], at, context)
  if (lost && !cause) return `${names(general.other)}’s ${name} to ${names(id)} was lost`
  const missed = context.history.undelivered.findLast((message) => message.to === id && message.why !== 'dropped')
  const delay = context.delayed?.to === id && context.delayed.at > at ? describeDelay(at, context) : undefined
  const obstacle = cause ?? delay ?? (missed && missed.at <= at ? describeLossCause(missed, context) : undefined)
  return `${names(id)} did not get ${name} before dawn${obstacle ? ` (${obstacle})` : ''}`
}

/** A disagreement between two running generals is left to the checker. */
function describeDawn(at: Micros, context: Context): readonly Result[] {
  const { run, isRepair, names } = context
  const running = run.serversAt(at).filter(({ up }) => up === 'up')
  const attackers = running.filter(({ leaf }) => leaf.path === 'attacking')
  const stayers = getStayers(running)
  const nodes = running.map(({ id }) => id)

  if (attackers.length === 2) {
    const text = isClockFault(context)
      ? `${CLOCK_USE}, and every message still arrived within it`
      : 'both generals attack, because each received every message that it expected before dawn'
    return [{ kind: isRepair ? 'recovered' : 'tolerated', at, nodes, text }]
  }

  const [general] = [...attackers, ...stayers]
  if (!general || attackers.length * stayers.length > 0) return []
  const cause = describeUnreachable(general.id, [general.context.other], at, context)
  if (attackers.length === 1) {
    const text = `${names(general.id)} attacks alone, because all expected messages arrived and none says that ${cause}`
    return cause ? [{ kind: 'different-result', at, nodes, text }] : []
  }

  const missing = describeMissing(general, at, context)
  const detail = 'A general attacks only after receiving every message that the protocol expects.'
  return [{ kind: 'blocked', at, nodes, text: `neither general attacks, because ${missing}`, detail }]
}

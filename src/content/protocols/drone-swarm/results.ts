import {
  describeObstacle,
  getRunningServers,
  getTarget,
  isClockFault,
  type Result,
  type ResultContext,
  type ResultRules,
} from '#kit'
import type { Config, State } from './member.ts'

type Context = ResultContext<State, Config>

export const results: ResultRules<State, Config> = {
  question: () => 'Do the drones get new orders before their leases expire?',

  clocks: () => 'each drone times its lease on its own clock, and no lease expires sooner because of this fault',

  find(context) {
    const result = context.isRepair ? findNewOrder(context) : findExpiry(context)
    return result ? [result] : []
  },

  explain({ kind, fact, note }, context) {
    const isWiped = context.action.do === 'wipe' && context.action.node === note?.node
    if (kind === 'same-outcome' && isWiped && note?.note === 'acts') {
      const text = `${fact}. A drone need not store its order, because the controller sends one every ${context.config.orderEveryMs} ms`
      return { kind: 'tolerated', text }
    }
    if (kind !== 'unchanged' || isClockFault(context)) return undefined

    const { previous, from, isRepair, config, names } = context
    const controller = getRunningServers(from, { ...context, run: previous }).find(
      ({ leaf }) => leaf.path === 'controller',
    )
    if (!controller) return 'no controller is running, so the drones get no orders either way'
    if (isRepair) return undefined

    const target = getTarget(context)
    if (target === controller.id) return 'the drones’ leases expire at about the same time without this fault'

    const text =
      target === undefined
        ? `an order is a lease of ${config.orderLastsMs} ms, renewed every ${config.orderEveryMs} ms, and no drone’s lease expires sooner because of this fault`
        : `each drone follows ${names(controller.id)}’s orders on its own, so no other drone depends on ${names(target)}`
    return { kind: 'tolerated', text }
  },
}

/** Finds the drones whose orders expire sooner than without the fault. */
function findExpiry(context: Context): Result | undefined {
  const { run, baseline, second, names } = context
  const usual = baseline.notes('stops', 'carriesOn')
  const notes = run
    .notes('stops', 'carriesOn')
    .filter(({ node, at }) => !usual.some((other) => other.node === node && other.at <= at + second / 4))
  const [first] = notes
  if (!first) return undefined

  const alike = notes.filter(({ at }) => at <= first.at + second)
  const nodes = alike.map(({ node }) => node)
  const at = alike.at(-1)?.at ?? first.at
  const controller = run.serversAt(at).find(({ id }) => id === first.node)?.context.order?.from ?? ''
  const cause = describeObstacle(first.node, [controller], at, context) ?? 'no new order arrived in time'
  const expiry = `an order is a lease that expires, and ${cause}`

  if (first.note === 'carriesOn')
    return { kind: 'diverged', at, nodes, text: `${names(...nodes)} began to act autonomously, because ${expiry}` }
  const resumes = run.notes('acts').some((note) => note.node === first.node && note.at > first.at)
  return { kind: resumes ? 'delayed' : 'blocked', at, nodes, text: `${names(...nodes)} stopped, because ${expiry}` }
}

function findNewOrder({ run, names }: Context): Result | undefined {
  const [note] = run.notes('acts')
  if (!note) return undefined

  const text = `${names(note.node)} became active again, because an order from ${names(String(note.values['controller']))} gave it a new lease`
  return { kind: 'recovered', at: note.at, nodes: [note.node], text }
}

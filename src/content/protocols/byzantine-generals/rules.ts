import type { EngineEffect, NodeId } from '../../../core/engine/protocol.ts'
import { startTimerForRound } from '../../../core/protocol-kit/round-timer.ts'
import { formatSignedOrder, generalsSpec, getGeneralsRoundSchedule } from './definitions.ts'
import type {
  GeneralsEvent,
  GeneralsEventOf,
  GeneralsHandlerResult as Result,
  ByzantineGeneralState as State,
  RelayedBattleOrder,
} from './definitions.ts'
import {
  countBattlePlans,
  findOralTreeVertex,
  formatRelayPath,
  getMajorityBattlePlan,
  getVoteOfLieutenant,
  listOralTreeValues,
  listRelayPaths,
  listOralVertexVotes,
  updateOralTreeVertex,
  withOralTreeMajorities,
  type RelayPath,
} from './oral-message-tree.ts'

/** The algorithms OM(m) and SM(m) of Lamport, Shostak & Pease 1982, §3 and §4, in the timed rounds of §6. */

const { note, send } = generalsSpec

type OrderEvent = GeneralsEventOf<'order'>

const MAX_LISTED_PATHS = 3

const getOtherLieutenants = ({ lieutenants, self }: State): readonly NodeId[] => lieutenants.filter((id) => id !== self)

/** Returns the paths of the messages that a lieutenant expects in the current round. */
const listPathsOfRound = (general: State): readonly RelayPath[] =>
  general.round === 0 ? [] : listRelayPaths(general.commander, getOtherLieutenants(general), general.round)

/** Adds the general to the order's path, and sends the order to every lieutenant that is not on that path. */
function sendOrderOnward(general: State, { path, value }: RelayedBattleOrder): readonly EngineEffect[] {
  const { self, isSigned } = general
  const message = { type: 'order', path: [...path, self], value, ...(isSigned && { isSigned }) } as const
  return getOtherLieutenants(general).flatMap((id) => (path.includes(id) ? [] : send(id, message)))
}

// Both algorithms

export const usesOralMessages = (_general: State, { config }: GeneralsEvent): boolean => config.algorithm === 'oral'

export const usesSignedMessages = (_general: State, { config }: GeneralsEvent): boolean => config.algorithm === 'signed'

export const isCommandingGeneral = ({ self, commander }: State): boolean => self === commander

export const hasGeneralRestarted = ({ hasCrashed }: State): boolean => hasCrashed

export const abstainAsRestartedGeneral = (): Result => ({ effects: [note('staysOut')] })

export const awaitFirstGeneralsRound = (_general: State, event: GeneralsEvent): Result => ({
  effects: [startTimerForRound(getGeneralsRoundSchedule(event.config), 1, event)],
})

export const startNextGeneralsRound = ({ round }: State, event: GeneralsEvent): Result => ({
  patch: { round: round + 1 },
  effects: [startTimerForRound(getGeneralsRoundSchedule(event.config), round + 2, event)],
})

export const isLastRelayRound = ({ round }: State, { config }: GeneralsEvent): boolean => round > config.m

export function chooseCommanderOrder(_general: State, { op }: GeneralsEventOf<'op'>): Result {
  const value = op.op === 'orderRetreat' ? 'retreat' : 'attack'
  return { patch: { order: value }, effects: [note('choosesOrder', { value })] }
}

export const ignoreBattleCommand = (): Result => ({ effects: [note('ignoresCommand')] })

/** Step 1 of OM(m) and SM(m). */
export function sendCommanderOrder(general: State): Result {
  const value = general.order ?? 'retreat'
  const sends = sendOrderOnward(general, { path: [], value })
  return {
    patch: { round: 1, decision: value },
    effects: [note(general.isSigned ? 'signsAndCommands' : 'commands', { value }), ...sends],
  }
}

/** The receiver knows the sender (assumption A2), so a traitor cannot pass a message off as another general's. */
export function isBattleOrderMalformed(general: State, { from, message, config }: OrderEvent): boolean {
  const { path, value } = message
  if (!Array.isArray(path) || !['attack', 'retreat'].includes(value)) return true
  const [first, ...relayers] = path as RelayPath
  const isRelayer = (id: NodeId, i: number) =>
    id !== general.self && general.lieutenants.includes(id) && relayers.indexOf(id) === i
  return first !== general.commander || path.at(-1) !== from || relayers.length > config.m || !relayers.every(isRelayer)
}

export const discardMalformedBattleOrder = (_general: State, { from }: OrderEvent): Result => ({
  effects: [note('discardsMalformed', { from }, 'surprising')],
})

export const isBattleOrderLate = ({ round }: State, { message }: OrderEvent): boolean => message.path.length < round

export const discardLateBattleOrder = (_general: State, { from, message }: OrderEvent): Result => ({
  effects: [note('discardsLate', { from, round: message.path.length }, 'surprising')],
})

// Oral messages, OM(m)

export const hasOrderForRelayPath = ({ tree }: State, { message }: OrderEvent): boolean =>
  findOralTreeVertex(tree, message.path).value !== undefined

export const discardRepeatedOralOrder = (_general: State, { message }: OrderEvent): Result => ({
  effects: [note('discardsRepeated', { path: formatRelayPath(message.path), value: message.value })],
})

export function recordOralOrder({ tree }: State, { from, message }: OrderEvent): Result {
  const { path, value } = message
  const received =
    path.length === 1
      ? note('receivesOrder', { from, value })
      : note('receivesRelay', { from, value, path: formatRelayPath(path) }, path.length > 2 ? 'routine' : 'significant')
  return { patch: { tree: updateOralTreeVertex(tree, path, { value }) }, effects: [received] }
}

/** The absence of a message can be detected (assumption A3), and it counts as `retreat`. */
export function assumeRetreatForMissingOrders(general: State): Result {
  const missing = listPathsOfRound(general).filter((path) => findOralTreeVertex(general.tree, path).value === undefined)
  if (missing.length === 0) return {}
  const tree = missing.reduce(
    (filled, path) => updateOralTreeVertex(filled, path, { value: 'retreat', isMissing: true }),
    general.tree,
  )
  const paths =
    missing.length > MAX_LISTED_PATHS
      ? `${missing.length} paths`
      : `the path${missing.length > 1 ? 's' : ''} ${missing.map(formatRelayPath).join(', ')}`
  return { patch: { tree }, effects: [note('assumesRetreat', { paths, round: general.round })] }
}

/** Step 2: the lieutenant acts as the commander of OM(m − 1) for each value of the round that has just ended. */
export function relayOralOrders(general: State): Result {
  const { round, tree } = general
  const sends = listPathsOfRound(general).flatMap((path) =>
    sendOrderOnward(general, { path, value: findOralTreeVertex(tree, path).value ?? 'retreat' }),
  )
  if (sends.length === 0) return {}
  const relays = round === 1 ? note('relaysOrder', { value: tree.value ?? 'retreat' }) : note('relaysRound', { round })
  return { effects: [relays, ...sends] }
}

/** Step 3, for every level of the recursion. */
export function decideByTreeMajority(general: State, { config }: GeneralsEvent): Result {
  const isRecursive = config.rules['majority-at-every-level']
  const tree = isRecursive ? withOralTreeMajorities(general.tree) : general.tree
  const votes = isRecursive ? listOralVertexVotes(tree) : listOralTreeValues(tree)
  const [value, counts] = [getMajorityBattlePlan(votes), countBattlePlans(votes)]
  const isDeep = Object.values(tree.relays).some(({ relays }) => Object.keys(relays).length > 0)
  const vector = general.lieutenants.map((id) => getVoteOfLieutenant(tree, id))
  const method = isRecursive ? note('takesInnerMajorities', { vector: `(${vector.join(', ')})` }) : note('votesOnce')
  const outcome =
    votes.length === 1
      ? note('usesOnlyValue', { value })
      : counts.attack === counts.retreat
        ? note('findsNoMajority', counts, 'surprising')
        : note('followsMajority', { ...counts, value })
  return { patch: { tree, decision: value }, effects: isDeep ? [method, outcome] : [outcome] }
}

// Signed messages, SM(m)

export const hasSignedOrder = ({ signedOrders }: State, { message }: OrderEvent): boolean =>
  signedOrders.some(({ value }) => value === message.value)

export const ignoreKnownSignedOrder = (_general: State, { message }: OrderEvent): Result => ({
  effects: [note('knowsOrder', { order: formatSignedOrder(message), value: message.value })],
})

/** Steps 2A(i) and 2B(i) of SM(m). */
export function acceptSignedOrder({ signedOrders }: State, { message }: OrderEvent): Result {
  const { path, value } = message
  return {
    patch: { signedOrders: [...signedOrders, { path, value }] },
    effects: [note('acceptsSigned', { order: formatSignedOrder(message), value })],
  }
}

/** Steps 2A(ii) and 2B(ii) of SM(m). */
export const relaySignedOrders = (general: State): Result => ({
  effects: general.signedOrders.flatMap(({ path, value }) => {
    const others = getOtherLieutenants(general).filter((id) => !path.includes(id))
    if (path.length !== general.round || others.length === 0) return []
    const order = formatSignedOrder({ value, path: [...path, general.self] })
    return [note('signsAndRelays', { order, others: others.join(', ') }), ...sendOrderOnward(general, { path, value })]
  }),
})

/** Step 3. choice(V) is the only order in V, and otherwise `retreat`. */
export function decideBySignedOrders({ signedOrders, commander }: State): Result {
  const [first, second] = signedOrders
  if (first && !second)
    return { patch: { decision: first.value }, effects: [note('obeysSigned', { value: first.value })] }
  const reason = first ? note('hasTwoOrders', { commander }, 'surprising') : note('hasNoOrder', {}, 'surprising')
  return { patch: { decision: 'retreat' }, effects: [reason] }
}

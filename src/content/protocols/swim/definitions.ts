import type { NodeBootInfo, Micros, NodeId } from '../../../core/engine/protocol.ts'
import { memoizeWeak } from '../../../lib/memoize.ts'
import { getOtherMembers, indexOfMember } from '../../../core/protocol-kit/quorum.ts'
import { defineProtocolSpec } from '../../../core/protocol-kit/protocol-spec.ts'
import type { HandlerResult, ProtocolConfigOf, ProtocolEventOf } from '../../../core/protocol-kit/protocol-spec.ts'

/** A member's status (`is`) and its incarnation number (`life`), which it increments to refute a suspicion. */
export interface SwimMemberStatus {
  readonly is: 'alive' | 'suspect' | 'dead'
  readonly life: number
}

export interface SwimMembershipUpdate extends SwimMemberStatus {
  readonly about: NodeId
}

/** The membership updates that ride along on every probe message, so they need no messages of their own (§4.1). */
interface Piggyback {
  readonly news: readonly SwimMembershipUpdate[]
  /** Set if the sender is not an initial member. A recipient that does not know it adds it to the group. */
  readonly joined?: true
}

/** A direct probe. `asker` is the member that requested it with a `pingReq`, or `null` for the sender's own probe. */
interface Ping extends Piggyback {
  readonly type: 'ping'
  readonly asker: NodeId | null
  /** Set if the sender has joined and has not received the membership list yet. */
  readonly wantsList?: true
}

interface PingReq extends Piggyback {
  readonly type: 'pingReq'
  readonly target: NodeId
}

/** The response to a ping, which confirms that member `of` is alive. */
interface Ack extends Piggyback {
  readonly type: 'ack'
  readonly of: NodeId
  readonly asker: NodeId | null
  /** The sender's membership list, if the ping came from a new member that asked for it. */
  readonly list?: readonly SwimMembershipUpdate[]
  /** The entries of the sender's list that have ever changed. Sent only if the network has a topology. */
  readonly changes?: readonly SwimMembershipUpdate[]
}

export type SwimMessage = Ping | PingReq | Ack

export const getSwimMessageUpdates = (message: SwimMessage): readonly SwimMembershipUpdate[] =>
  message.type === 'ack' && message.changes ? [...message.news, ...message.changes] : message.news

export interface SwimMembershipEntry extends SwimMemberStatus {
  /** The time of the last status change, on the local clock. */
  readonly since: Micros
}

/** A buffered membership update, with the number of times that it has been piggybacked. */
export interface PiggybackedUpdate extends SwimMembershipUpdate {
  readonly sendCount: number
}

export interface SwimNodeState {
  readonly self: NodeId
  readonly members: readonly NodeId[]
  /** The nodes that this member has a link to, if the network has a topology. It probes no others. */
  readonly neighbors?: readonly NodeId[]
  readonly incarnation: number
  /**
   * The entries of the membership list that were added or updated after boot, in the order of the list. Every other
   * initial member is alive. Use `getSwimEntry` to read the list.
   */
  readonly changedEntries: Readonly<Record<NodeId, SwimMembershipEntry>>
  /** The members to probe in this round-robin pass, in order (§4.3), and how many of them have been probed. */
  readonly probeOrder: readonly NodeId[]
  readonly probedCount: number
  readonly target: NodeId | null
  readonly gossip: readonly PiggybackedUpdate[]
  /** Set once a joining member has received the membership list. */
  readonly hasList?: true
}

const INITIAL_ENTRY: SwimMembershipEntry = { is: 'alive', life: 0, since: 0 }

export function initSwimNode({ self, members, neighbors }: NodeBootInfo<never>): SwimNodeState {
  return {
    self,
    members,
    ...(neighbors && { neighbors }),
    incarnation: 0,
    changedEntries: {},
    probeOrder: [],
    probedCount: 0,
    target: null,
    gossip: [],
  }
}

type MembershipList = Pick<SwimNodeState, 'self' | 'members' | 'changedEntries'>

export const isInitialSwimMember = ({ members }: MembershipList, id: NodeId): boolean => indexOfMember(members, id) >= 0

/** Returns the entry for another member in a membership list, or undefined if the list does not have that member. */
export function getSwimEntry(list: MembershipList, id: NodeId): SwimMembershipEntry | undefined {
  if (Object.hasOwn(list.changedEntries, id)) return list.changedEntries[id]
  return id !== list.self && isInitialSwimMember(list, id) ? INITIAL_ENTRY : undefined
}

/** Returns the changed entries with `added`. The initial members come first, then the others as they became known. */
export function withSwimEntries(
  { members, changedEntries }: MembershipList,
  added: SwimNodeState['changedEntries'],
): SwimNodeState['changedEntries'] {
  const merged = { ...changedEntries, ...added }
  if (Object.keys(added).every((id) => Object.hasOwn(changedEntries, id))) return merged
  const positionOf = (id: NodeId) => (indexOfMember(members, id) + members.length + 1) % (members.length + 1)
  return Object.fromEntries(Object.entries(merged).sort(([a], [b]) => positionOf(a) - positionOf(b)))
}

/** Returns the other members in a membership list, including the dead ones. */
export const getKnownSwimPeers = (list: MembershipList): readonly NodeId[] =>
  getOtherMembers(list).concat(Object.keys(list.changedEntries).filter((id) => !isInitialSwimMember(list, id)))

export const getDeadSwimPeers = memoizeWeak((changedEntries: SwimNodeState['changedEntries']): readonly NodeId[] =>
  Object.keys(changedEntries).filter((id) => changedEntries[id]?.is === 'dead'),
)

/** Returns the other members that are alive or only suspected. */
export function getLiveSwimPeers(list: MembershipList): readonly NodeId[] {
  const peers = getKnownSwimPeers(list)
  const { changedEntries } = list
  return getDeadSwimPeers(changedEntries).length === 0 ? peers : peers.filter((id) => changedEntries[id]?.is !== 'dead')
}

const countLive = memoizeWeak((changedEntries: SwimNodeState['changedEntries'], list: MembershipList): number => {
  const joined = [list.self, ...Object.keys(changedEntries)].filter((id) => !isInitialSwimMember(list, id))
  return list.members.length + joined.length - getDeadSwimPeers(changedEntries).length
})

/** Counts the members that are alive or only suspected, including the owner of the list. */
export const countLiveSwimMembers = (list: MembershipList): number => countLive(list.changedEntries, list)

export const getChangedSwimEntries = memoizeWeak(
  (changedEntries: SwimNodeState['changedEntries']): readonly SwimMembershipUpdate[] =>
    Object.entries(changedEntries).map(([about, { is, life }]) => ({ about, is, life })),
)

export const isSwimNeighbor = ({ neighbors }: SwimNodeState, id: NodeId): boolean => neighbors?.includes(id) ?? true

const duration = { kind: 'number', min: 1, max: 60_000, unit: 'ms' } as const
const citeSwim = (section: string) => `Das, Gupta & Motivala 2002, SWIM, ${section}`

export const swimSpec = defineProtocolSpec({
  types: {} as { state: SwimNodeState; messages: SwimMessage },
  timers: ['period', 'ack', 'suspicion'],
  settings: {
    periodMs: {
      ...duration,
      default: 1000,
      label: 'Protocol period',
      help: 'Each member pings one other member per period. A shorter period means more messages. A longer one delays failure detection.',
    },
    ackMs: {
      ...duration,
      default: 200,
      label: 'Ping timeout',
      help: 'How long a member waits for an ack before it sends ping-req messages. If the timeout is shorter than a round trip, every ping triggers indirect probes.',
    },
    helpers: {
      kind: 'number',
      default: 3,
      min: 0,
      max: 5,
      step: 1,
      label: 'Indirect probes (k)',
      help: 'The number of members that receive a ping-req when a ping times out. Each indirect probe costs up to four messages.',
    },
    suspicionMs: {
      ...duration,
      default: 3000,
      label: 'Suspicion timeout',
      help: 'How long a suspected member has to refute the suspicion. With a short timeout, slow members are declared dead. With a long one, crashed members stay in the group for longer.',
    },
    inStep: {
      kind: 'flag',
      default: false,
      label: 'Synchronized protocol periods',
      help: 'If on, members that start together send their pings at the same time, as the paper’s analysis assumes.',
    },
    listOnJoin: {
      kind: 'flag',
      default: false,
      label: 'Full membership list on join',
      help: 'If on, a new member gets the membership list from the first member that responds, in a message that grows with the group. If off, it learns about other new members only through gossip or direct contact.',
    },
    deathIsFinal: {
      kind: 'flag',
      default: false,
      label: 'Permanent removal of dead members',
      help: 'If on, a member that is declared dead can never rejoin, as in the paper, so every false positive shrinks the group. If off, dead members are still pinged occasionally.',
    },
  },
  safety: {
    'suspect-first': {
      title: 'An unresponsive member is suspected before it is declared dead',
      why: 'A few lost messages can make the whole group declare a healthy member dead.',
      source: citeSwim('§4.2'),
    },
  },
  sentences: {
    joins:
      '{node} receives a message from the new member {peer}, adds it to the membership list and gossips the update.',
    getsList: '{node} receives the membership list from {from} and adds the members that it was missing ({count}).',
    heardOfNew: '{node} learns from {from} that {peer} has joined.',
    asksOthers: '{node} has received no ack from {peer}, so it sends a ping-req to {helpers}.',
    suspects: '{node} received no direct or indirect ack from {peer}, so it suspects {peer} and gossips the suspicion.',
    buries: '{node} received no direct or indirect ack from {peer}, so it declares {peer} dead and gossips the update.',
    accuses: 'At the operator’s request, {node} marks {peer} as {what} and gossips the update.',
    gaveUp:
      '{node} has received no refutation from {peer} for {waitedMs} ms, so it declares {peer} dead and gossips the update.',
    heardSuspicion: '{node} learns from {from} that {peer} is suspected.',
    heardDeath: '{from} reports that {peer} is dead, so {node} marks it as dead too.',
    heardLife: '{node} learns from {from} that {peer} is alive after all.',
    objects:
      '{node} learns that it has been {what}, so it increments its incarnation number and announces that it is alive.',
  },
})

export type SwimConfig = ProtocolConfigOf<typeof swimSpec>
export type SwimInputEvent = ProtocolEventOf<typeof swimSpec>
export type SwimEventOf<Type extends SwimInputEvent['type']> = Extract<SwimInputEvent, { readonly type: Type }>
export type SwimHandlerResult = HandlerResult<SwimNodeState>

import {
  defineMessageCards,
  getServerRows,
  groupBy,
  type MessageComplexity,
  type NodeState,
  type Notation,
  type Pseudocode,
  type PseudocodeHandledEvent,
  type StateTable,
  type StateTableCell,
  type StateTableDefinition,
  type StateTableGraph,
  type StateTableInput,
  type TableColumn,
} from '#kit'
import {
  findDeadlock,
  getPermissionsNeeded,
  getPhase,
  getWaitForEdges,
  type SeekerState,
  type State,
} from '../invariants.ts'
import { formatList, formatQueue, formatRequest, type Request } from '../process.ts'
import { getVotingSet, shortenNodeId } from '../settings.ts'
import type { Config, Message, NoteName, On } from '../spec.ts'

/** Restricts every handler in `lines` to some algorithms. */
const onlyFor = (algorithms: string, lines: string): string =>
  lines.replaceAll(/^[^#\s].*$/gm, (line) => `${line} only:algorithm=${algorithms}`)

const central = `
# Process
to enter the critical section                     @ do:sendRequest
  state := WANTED
  send REQUEST to the coordinator
on GRANT                                          @ to:held
  state := HELD                                   @ show:duration
to exit the critical section                      @ do:sendRelease
  state := RELEASED
  send RELEASE to the coordinator

# Coordinator
on REQUEST from j                                 @ do:grant | do:enqueue
  if there is no holder                           @ holds:do:grant show:holderBefore
    holder := j; send GRANT to j
  otherwise append j to the queue                 @ do:enqueue show:coordinatorQueue
on RELEASE from the holder                        @ do:grantNext
  if the queue is not empty                       @ line:hasWaiting
    holder := dequeue(); send it GRANT            @ show:holder
  otherwise holder := none                        @ note:becomesFree
on restart                                        @ note:recovers | note:forgets
  read holder and queue from disk                 @ show:recovered rule:durable-coordinator
`

const tokenRing = `
# Token ring
at the start, one node has the token              @ note:startsWithToken
to enter the critical section                     @ do:awaitToken
  state := WANTED; wait for the token
when it has the token                             @ do:takeToken | do:createToken | do:awaitToken to:held routine
  if state = WANTED                               @ holds:note:enters
    state := HELD; keep the token                 @ show:duration
    write to the shared resource                  @ send:write only:resource
  otherwise pass it to the successor              @ send:token show:successor routine
to exit the critical section                      @ do:exit
  state := RELEASED
  pass the token to the successor                 @ send:token show:successor

# Token regeneration
initial holder, if the token does not return in time   @ note:regenerates only:regenerate
  create a token with the next generation         @ show:newGeneration
on a token with a lower generation than one seen before   @ do:discardToken show:generations only:fencing only:regenerate
  discard it

# Shared resource
on WRITE with a token’s generation                @ on:write only:resource
  reject it if a higher one was seen              @ line:isStaleWrite only:fencing only:regenerate
  apply the write                                 @ note:acceptsWrite

## Several tokens
on a token while it holds another one             @ do:passSecondToken
  pass the second token on
`

const lamport = `
# Requesting
to enter the critical section                     @ do:multicastRequest
  state := WANTED; T := clock + 1                 @ show:ownRequest
  put (T, i) in its own queue                     @ show:queue
  send REQUEST(T) to all other nodes
while WANTED, enter as soon as                    @ if:canEnter | else:canEnter
  (T, i) is the head of its queue                 @ line:isHead
  and every other node has sent a message later than (T, i)   @ line:permissions
  state := HELD                                   @ to:held show:duration
to exit the critical section                      @ do:exit
  state := RELEASED
  remove (T, i) from its queue                    @ show:queue
  send RELEASE to all other nodes

# Receiving
on REQUEST(t) from j                              @ on:request
  put (t, j) in the queue, ordered by t           @ show:queue
  if t is equal, the lower id goes first          @ check:tie-break
  send ACK to j
on ACK(t) from j                                  @ on:ack
  record t as j’s latest timestamp                @ show:latest
  j’s earlier messages have arrived (FIFO)        @ rule:fifo-links
on RELEASE from j                                 @ on:release
  remove j’s request from the queue               @ show:queue
`

const ricartAgrawala = `
# Requesting
to enter the critical section                     @ do:multicastRequest
  state := WANTED; T := clock + 1                 @ show:ownRequest
  send REQUEST(T) to all other nodes
on REPLY from j to the request T                  @ do:countReply | on:op to:held
  if all other nodes have replied                 @ line:permissions
    state := HELD                                 @ show:duration
to exit the critical section                      @ do:exit
  state := RELEASED
  send REPLY to every deferred request            @ send:reply show:deferredBefore

# Receiving a request
on REQUEST(t) from j, defer the reply if          @ on:request
  state = HELD                                    @ holds:in:held
  or state = WANTED and T < t                     @ line:isEarlier
  or state = WANTED, T = t and i < j              @ check:tie-break
  otherwise send REPLY to j                       @ send:reply
`

const lamportClock = `
# Lamport clock
on sending, or on a multicast                     @ send:request | send:ack | send:release | send:reply | send:app show:clock
  clock := clock + 1; attach the clock
on a message with timestamp t                     @ do:advanceClock
  clock := max(clock, t) + 1                      @ line:advanceClock rule:advance-clock
`

const maekawa = `
# Requester
to enter the critical section                     @ do:requestVotes
  state := WANTED
  clock := clock + 1; T := clock                  @ show:ownRequest only:deadlockHandling
  send REQUEST to its voting set Vᵢ               @ show:votingSet
  Vᵢ intersects every other voting set            @ show:disjointSet rule:sets-intersect
on GRANT from j                                   @ do:onGrant
  if it has the votes of all of Vᵢ                @ line:permissions
    state := HELD                                 @ show:duration
on INQUIRE from j                                 @ do:onInquire | do:answerWithRelease only:deadlockHandling
  if it does not hold j’s vote, ignore it         @ note:ignoresInquire
  else if it has entered, RELEASE is the answer   @ note:answersWithRelease
  else if a voter has sent FAILED or got its vote back, and has not voted for it since   @ line:hasFailed
    give up j’s vote: send RELINQUISH to j
  otherwise postpone the answer                   @ note:keepsVote
on FAILED from j                                  @ do:onFailed only:deadlockHandling
  send RELINQUISH for every postponed INQUIRE     @ line:postponed
to exit the critical section                      @ do:exit
  state := RELEASED; send RELEASE to Vᵢ           @ show:votingSet

# Voter
on REQUEST from j                                 @ do:onRequest
  clock := max(clock, j’s T) + 1                  @ line:advanceClock only:deadlockHandling
  if it has voted, queue the request              @ check:one-vote
    if an older request has the vote or is queued, send FAILED to j   @ line:fails only:deadlockHandling
    else if it has not inquired yet, send INQUIRE to the vote’s holder   @ line:inquires only:deadlockHandling
    otherwise send FAILED to the request that j displaces from the head   @ line:displaces only:deadlockHandling
  otherwise vote: send GRANT to j                 @ note:votes | note:votesAgain
on RELEASE from the vote’s holder                 @ do:onRelease
  if the queue is not empty                       @ line:hasWaiting
    send GRANT to the first to arrive             @ line:votesNext only:!deadlockHandling
    send GRANT to the oldest request              @ line:votesNext only:deadlockHandling
  otherwise its vote is free                      @ !note:votesNext
on RELINQUISH from j, if j is the vote’s holder   @ do:onRelinquish only:deadlockHandling
  put j’s request back in the queue
  send GRANT to the oldest request                @ line:votesNext
`

const otherEvents = `
## Other events
send an application message                       @ note:sendsApp
receive an application message                    @ on:app
refuse an operation that is not possible now      @ do:refuseCommand | note:badRecipient
ignore an unexpected message                      @ note:ignores
`

type Step<Kind, Type = 'request'> = PseudocodeHandledEvent<StateOfKind<Kind>, On<Type>>
type SeekerStep = Step<SeekerState['kind']>

export const pseudocode: Pseudocode<
  NoteName,
  | typeof central
  | typeof tokenRing
  | typeof lamport
  | typeof ricartAgrawala
  | typeof lamportClock
  | typeof maekawa
  | typeof otherEvents
> = {
  model: ({ algorithm, regenerate, fencing, tokenTimeoutMs, rules }: Config) => ({
    timing:
      algorithm === 'token-ring' && regenerate && !fencing
        ? `synchronous: the token’s round trip, including the critical sections, takes at most ${tokenTimeoutMs} ms`
        : 'asynchronous',
    links:
      algorithm === 'maekawa' || (algorithm === 'lamport' && rules['fifo-links'])
        ? 'reliable and FIFO'
        : 'reliable, but may reorder messages',
    failures: 'none',
  }),
  text: [
    onlyFor('central', central),
    onlyFor('token-ring', tokenRing),
    onlyFor('lamport', lamport),
    onlyFor('ricart-agrawala', ricartAgrawala),
    onlyFor('lamport,ricart-agrawala', lamportClock),
    onlyFor('maekawa', maekawa),
    otherEvents,
  ].join(''),
  values: {
    duration: ({ after }: SeekerStep) => `for ${after.durationMs} ms`,
    coordinatorQueue: ({ after }: Step<'coordinator'>) => `queue: ${formatList(after.disk.queue)}`,
    holderBefore: ({ before }: Step<'coordinator'>) => `holder: ${before.disk.holder ?? 'none'}`,
    holder: ({ after }: Step<'coordinator'>) => `holder: ${after.disk.holder}`,
    recovered: ({ after: { disk } }: Step<'coordinator'>) =>
      `holder: ${disk.holder ?? 'none'}; queue: ${formatList(disk.queue)}`,
    successor: ({ after }: Step<'token-ring'>) => `to ${after.successor}`,
    newGeneration: ({ after }: Step<'token-ring'>) => `generation ${after.highestGeneration}`,
    generations: ({ before, event }: Step<'token-ring', 'token'>) =>
      `generation ${event.message.generation}; highest seen: ${before.highestGeneration}`,
    ownRequest: ({ before, after }: SeekerStep) =>
      `T = ${after.clock}${after.clock > before.clock + 1 ? ', as given in the request' : ''}`,
    queue: ({ after }: SeekerStep) => `queue: ${formatQueue(after.queue)}`,
    latest: ({ event }: SeekerStep) => `t = ${event.message.timestamp}`,
    deferredBefore: ({ before }: SeekerStep) => formatQueue(before.queue),
    clock: ({ after }: SeekerStep) => `timestamp ${after.clock}`,
    votingSet: ({ after }: Step<'maekawa'>) => formatList(after.votingSet),
    disjointSet({ after: { members, votingSet }, event }: Step<'maekawa'>) {
      const other = members.find(
        (id) => !getVotingSet(id, members, event.config).some((voter) => votingSet.includes(voter)),
      )
      return other && `not true of these sets: it has no common member with ${other}’s set`
    },
  },
}

type Input = StateTableInput<State, Config>
type Node = NodeState<State>
type Column<Fields> = readonly [label: string, getCell: (node: Fields) => StateTableCell | string | null]
type StateOfKind<Kind> = Extract<State, { kind: Kind }>

const STATUS_BY_PHASE = { released: undefined, wanted: 'open', held: 'confirmed' } as const

function getStateCell(node: Node): StateTableCell | null {
  if (node.up === 'down') return null
  const phase = getPhase(node)
  const status = STATUS_BY_PHASE[phase]
  return { text: phase.toUpperCase(), ...(status && { status }) }
}

/** Shows the first `max` items. The description has more. */
const createListCell = (items: readonly string[], max: number, description = formatList(items)) =>
  items.length === 0
    ? null
    : { text: `${items.slice(0, max).join(' ')}${items.length > max ? ` +${items.length - max}` : ''}`, description }

const createQueueCell = (queue: readonly Request[], max: number) =>
  createListCell(
    queue.map(({ node }) => node),
    max,
    formatQueue(queue),
  )

const permissionsColumn = (label: string): Column<SeekerState> => [
  label,
  (node) =>
    node.request && {
      text: `${node.permissions.length}/${getPermissionsNeeded(node).length}`,
      description: `From: ${formatList(node.permissions)}`,
    },
]

const clockColumn: Column<SeekerState> = ['clock', ({ clock }) => String(clock)]
const timestampColumn: Column<SeekerState> = ['T', ({ request }) => request && String(request.timestamp)]

const highestTokenColumn: Column<StateOfKind<'token-ring' | 'resource'>> = [
  'highest seen',
  ({ highestGeneration }) => (highestGeneration ? String(highestGeneration) : null),
]

const getColumns = ({
  regenerate,
  deadlockHandling,
}: Config): { readonly [Kind in State['kind']]: readonly Column<StateOfKind<Kind>>[] } => ({
  central: [],
  coordinator: [
    ['holder', ({ disk }) => disk.holder],
    ['queue', ({ disk }) => createListCell(disk.queue, 6)],
  ],
  'token-ring': [
    ['successor', ({ successor }) => successor],
    ['token', ({ token }) => (token === null ? null : regenerate ? String(token) : 'yes')],
    ...(regenerate ? [highestTokenColumn] : []),
  ],
  resource: [highestTokenColumn],
  lamport: [
    clockColumn,
    timestampColumn,
    permissionsColumn('later'),
    ['queue', ({ queue }) => createQueueCell(queue, 3)],
  ],
  'ricart-agrawala': [
    clockColumn,
    timestampColumn,
    permissionsColumn('replies'),
    ['deferred', ({ queue }) => createQueueCell(queue, 3)],
  ],
  maekawa: [
    ['set', ({ votingSet }) => createListCell(votingSet.map(shortenNodeId), 5, formatList(votingSet))],
    ...(deadlockHandling ? [timestampColumn] : []),
    permissionsColumn('votes'),
    ['voted for', ({ votedFor }) => votedFor && { text: votedFor.node, description: formatRequest(votedFor) }],
    ['queue', ({ queue }) => createQueueCell(queue, 2)],
  ],
})

const FOOTNOTES: Readonly<Partial<Record<Config['algorithm'], string>>> = {
  lamport: 'T is the request’s timestamp. “later” counts the nodes that have sent a later message.',
  'ricart-agrawala': 'T is the timestamp of the node’s own request.',
}

function getTables({ servers, config }: Input): readonly StateTable[] {
  const createTable = (title: string, kind: State['kind']): StateTable => {
    const own = getColumns(config)[kind] as readonly Column<State>[]
    const isProcess = kind === config.algorithm
    const columns = own.map(([label, getCell]): TableColumn<State> => [
      label,
      (state, { up }) => (isProcess && up === 'down' ? null : getCell(state)),
    ])
    const nodes = servers.filter(({ context }) => context.kind === kind)
    return {
      title,
      ...getServerRows(nodes, isProcess ? [['state', (_, node) => getStateCell(node)], ...columns] : columns),
    }
  }
  const footnote = FOOTNOTES[config.algorithm]
  const processes = { ...createTable('Processes', config.algorithm), ...(footnote !== undefined && { footnote }) }
  if (config.algorithm === 'central') return [createTable('Coordinator', 'coordinator'), processes]
  const resource = createTable('Shared resource', 'resource')
  return resource.rows.length > 0 ? [processes, resource] : [processes]
}

const formatDelays = (client: string, synchronization: string): string =>
  `In message delays, the client delay is ${client} and the synchronization delay is ${synchronization}.`

function getMaekawaCost({ servers, config }: Input, { formula }: Notation): MessageComplexity {
  const remoteVoters = servers.map(
    ({ id, context }) => getPermissionsNeeded(context as SeekerState).filter((voter) => voter !== id).length,
  )
  const min = Math.min(...remoteVoters)
  const max = Math.max(...remoteVoters)
  const times = (factor: number) => (min === max ? `${factor * max}` : `${factor * min} to ${factor * max}`)
  const each = formula('K − 1', times(1))
  const contention = config.deadlockHandling
    ? ` With contention, deadlock handling can raise the total to about ${formula('5(K − 1)')}.`
    : ''
  return {
    per: 'per entry',
    byType: { request: each, grant: each, release: each },
    total: formula('3(K − 1)', times(3)),
    footnote: `${formula('K')} is the size of a voting set. A node’s own vote needs no messages; textbooks that count them give ${formula('3K')}.${contention} ${formatDelays('2', '2 through a third node')}`,
  }
}

function getMessageCost(input: Input, notation: Notation): MessageComplexity {
  const { formula } = notation
  const others = input.servers.length - 1
  const each = formula('n − 1', others)
  const per = 'per entry'
  switch (input.config.algorithm) {
    case 'central':
      return { per, byType: { request: '1', grant: '1', release: '1' }, total: '3', footnote: formatDelays('2', '2') }
    case 'token-ring': {
      const footnote = `1 if every node is waiting. There is no upper bound, because an unused token keeps circulating. ${formatDelays(`0 to ${formula('n')}`, `1 to ${formula('n − 1')}`)}`
      return { per, byType: { token: '1 or more' }, total: '1 or more', footnote }
    }
    case 'lamport':
      return {
        per,
        byType: { request: each, ack: each, release: each },
        total: formula('3(n − 1)', 3 * others),
        footnote: formatDelays('2', '1'),
      }
    case 'ricart-agrawala':
      return {
        per,
        byType: { request: each, reply: each },
        total: formula('2(n − 1)', 2 * others),
        footnote: formatDelays('2', '1'),
      }
    case 'maekawa':
      return getMaekawaCost(input, notation)
  }
}

function getWaitForGraphs({ servers }: Input): readonly StateTableGraph[] {
  const waits = getWaitForEdges(servers)
  if (waits.length === 0) return []
  const cycle = findDeadlock(waits)
  const edges = [...groupBy(waits, ({ from, to }) => `${from} ${to}`).values()].flatMap((group) =>
    group.slice(0, 1).map(({ from, to }) => ({
      from,
      to,
      label: [group.map(({ voter }) => voter).join(', ')],
      isInCycle: group.some((wait) => cycle.includes(wait)),
    })),
  )
  return [
    {
      title: 'Wait-for graph',
      vertices: servers.flatMap(({ id }) =>
        edges.some(({ from, to }) => from === id || to === id) ? { id, text: id } : [],
      ),
      edges,
      footnote: 'An arrow points to the node that holds a needed vote, and names the voter. No node knows this graph.',
    },
  ]
}

export const stateTables: StateTableDefinition = {
  tables: getTables,
  messageFields: defineMessageCards<Message>({
    reply: ({ request, timestamp }) => ({ 'answers the request T': request, timestamp }),
  }),
  messageCost: getMessageCost,
  graphs: getWaitForGraphs,
}

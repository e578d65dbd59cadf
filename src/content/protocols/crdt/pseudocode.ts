import type {
  Pseudocode,
  PseudocodeLineEvaluation,
  PseudocodeHandledEvent,
} from '../../../core/engine/pseudocode-types.ts'
import type { Message } from '../../../core/engine/protocol.ts'
import type { ClientResponseMessage } from '../../../core/protocol-kit/client-messages.ts'
import { getMessagesSentInStep } from '../../../core/protocol-kit/read-step-effects.ts'
import type { CrdtEventOf, CrdtNodeState } from './definitions.ts'
import { formatCrdtValue, readMultiValueRegister, type CrdtState } from './types/crdt-state.ts'
import { getOrSetElements } from './types/or-set.ts'
import { emptyPnCounter, getReplicaNetIncrements, pnCounterValue, type PnCounter } from './types/pn-counter.ts'

/** Deltas are also used if the merge is not idempotent, since a full state could then not be sent twice. */
const createDeltaText = (settings: string): string => `
  send each its unacknowledged delta           @ send:gossip routine ${settings}
  keep the delta until it is acknowledged      @ send:gossip routine ${settings} rule:repeat-until-confirmed`

/** Follows Shapiro et al. 2011, Bieniusa et al. 2012 for the state-based OR-Set, and Almeida et al. 2018 for deltas. */
const text = `
# PN-Counter
on increment(n) or decrement(n)                @ on:request set:disk eval:isCounterUpdate
  reject a decrement above the value           @ eval:exceedsLimit only:limit=local
  reject a decrement above P[i] − N[i]         @ eval:exceedsLimit only:limit=share
  i := this replica’s own entry                @ !note:refusedLimit eval:entry rule:own-entry
  i := one entry that all replicas share       @ !note:refusedLimit only:!own-entry
  to increment, P[i] += n                      @ eval:incremented
  to decrement, N[i] += n                      @ eval:decremented
on read, return sum(P) − sum(N)                @ on:request eval:counted
on merge, for each entry j of P and N          @ on:gossip eval:hasCounterChanged
  keep max(own, received)                      @ eval:mergedEntries rule:larger-wins
  add the received amount                      @ eval:mergedEntries only:!larger-wins

# OR-Set
on add(e), store e with a unique tag           @ on:request set:disk eval:added
on remove(e), delete the tags seen for e       @ on:request set:disk eval:removed
  keep them as tombstones                      @ !note:cannotRemove rule:tombstones
on read, return the tagged elements            @ on:request eval:listed
on merge, take the union of the tags and of the tombstones   @ on:gossip eval:mergedSets
  delete the tags that have a tombstone        @ eval:buried

# Gossip
periodically pick some random peers            @ on:gossipTimeout routine
  send each the full state                     @ send:gossip routine only:gossip=state only:larger-wins${createDeltaText('only:gossip=delta')}${createDeltaText('only:gossip=state only:!larger-wins')}
on a state or delta, merge it                  @ on:gossip routine
  acknowledge a delta                          @ send:gossipAck routine only:gossip=delta
  acknowledge a delta                          @ send:gossipAck routine only:gossip=state only:!larger-wins
  add what is new to the others’ deltas        @ set:disk set:deltaBuffers only:gossip=delta only:larger-wins rule:repeat-until-confirmed
on an ack of the whole delta, clear it         @ on:gossipAck set:deltaBuffers routine only:gossip=delta
on an ack of the whole delta, clear it         @ on:gossipAck set:deltaBuffers routine only:gossip=state only:!larger-wins

## Registers
on write(v), store v with a timestamp above the current one   @ on:request set:disk eval:written only:register=last-writer
on merge, keep the higher timestamp            @ on:gossip eval:mergedRegisters only:register=last-writer
on write(v), replace all values seen with v    @ on:request set:disk eval:written only:register=multi-value
on merge, keep the concurrent values           @ on:gossip eval:mergedSiblings only:register=multi-value
on read, return what is stored                 @ on:request eval:read

## Restarts and retries
on start, load the state from disk             @ on:start routine
  if the disk was lost, use a new entry i      @ note:newEntry eval:entry rule:fresh-entry
queue everything for a peer that lost its disk @ note:tellsAll
on a retried or invalid update, only reply     @ on:request !set:disk eval:isUpdate
delete tombstones after their lifetime         @ note:collected only:tombstoneMs
`

type Step = PseudocodeHandledEvent<CrdtNodeState, CrdtEventOf<'request'>>

const MAX_LISTED = 4

const formatList = (items: readonly string[]): string =>
  items.length > MAX_LISTED ? `${items.slice(0, MAX_LISTED).join(', ')}, …` : items.join(', ')

const getKey = ({ event }: Step): string => event.message.key ?? 'x'
const getCounter = (step: Step): PnCounter => step.before.disk.state.counters[getKey(step)] ?? emptyPnCounter

/** Returns the objects of one type that the step changed, each with its old and new state. */
function getChanges<Kind extends keyof CrdtState>({ before, after }: Step, kind: Kind) {
  type Item = CrdtState[Kind][string]
  const [old, current] = [before.disk.state[kind], after.disk.state[kind]] as Readonly<Record<string, Item>>[]
  return Object.entries(current ?? {}).flatMap(([key, now]) =>
    now === old?.[key] ? [] : [{ key, was: old?.[key], now }],
  )
}

const describeEntries = (step: Step, side: keyof PnCounter): readonly string[] =>
  getChanges(step, 'counters').flatMap(({ was, now }) =>
    Object.entries(now[side]).flatMap(([id, { sum }]) => {
      const old = was?.[side][id]?.sum ?? 0
      return sum === old ? [] : [`${side === 'plus' ? 'P' : 'N'}[${id}]: ${old} → ${sum}`]
    }),
  )

const getDeletedTags = (step: Step): readonly string[] =>
  getChanges(step, 'sets').flatMap(({ was, now }) => Object.keys(was?.adds ?? {}).filter((tag) => !now.adds[tag]))

/** Returns an evaluator that shows the response to a request for the operation `op`. */
const showResponse = (op: string) => (step: Step) =>
  step.event.message.op === op &&
  formatCrdtValue(getMessagesSentInStep<ClientResponseMessage & Message>(step, 'response')[0]?.message.value ?? null)

const counterEvaluators = {
  isCounterUpdate: ({ event }: Step) => ['increment', 'decrement'].includes(event.message.op),
  exceedsLimit(step: Step): PseudocodeLineEvaluation {
    const { message, config } = step.event
    const entry = config.rules['own-entry'] ? step.before.disk.replicaId : 'all'
    const limit =
      config.limit === 'local' ? pnCounterValue(getCounter(step)) : getReplicaNetIncrements(getCounter(step), entry)
    return (
      message.op === 'decrement' && [
        step.has('note:refusedLimit'),
        `n is ${String(message.value ?? 1)}, the limit is ${limit}`,
      ]
    )
  },
  entry: ({ after }: Step) => `i = ${after.disk.replicaId}`,
  incremented: (step: Step) => formatList(describeEntries(step, 'plus')) || false,
  decremented: (step: Step) => formatList(describeEntries(step, 'minus')) || false,
  counted(step: Step) {
    const counter = getCounter(step)
    const [plus, value] = [pnCounterValue({ ...counter, minus: {} }), pnCounterValue(counter)]
    return step.event.message.op === 'count' && `${plus} − ${plus - value} = ${value}`
  },
  hasCounterChanged: (step: Step) => getChanges(step, 'counters').length > 0,
  mergedEntries: (step: Step) =>
    formatList([...describeEntries(step, 'plus'), ...describeEntries(step, 'minus')]) || true,
}

const otherEvaluators = {
  added: ({ after: { disk }, event: { message } }: Step) =>
    message.op === 'add' && `${formatCrdtValue(message.value ?? null)}, tag ${disk.replicaId}#${disk.dotCount}`,
  removed: (step: Step) => step.event.message.op === 'remove' && (formatList(getDeletedTags(step)) || 'none seen'),
  listed: showResponse('elements'),
  mergedSets: (step: Step) =>
    formatList(
      getChanges(step, 'sets').map(
        ({ key, now }) => `${key} = {${formatList(getOrSetElements(now).map(formatCrdtValue))}}`,
      ),
    ) || false,
  buried: (step: Step) => formatList(getDeletedTags(step)) || false,
  written: (step: Step) =>
    step.event.message.op === 'write' && `${getKey(step)} = ${formatCrdtValue(step.event.message.value ?? null)}`,
  mergedRegisters: (step: Step) =>
    formatList(getChanges(step, 'registers').map(({ key, now }) => `${key} = ${formatCrdtValue(now.value)}`)) || false,
  mergedSiblings: (step: Step) =>
    formatList(
      getChanges(step, 'siblings').map(({ key, now }) => `${key} = ${formatCrdtValue(readMultiValueRegister(now))}`),
    ) || false,
  read: showResponse('read'),
  isUpdate: ({ event, has }: Step) => has('send:response') && !['count', 'elements', 'read'].includes(event.message.op),
}

export const pseudocode: Pseudocode = {
  model: () => ({
    timing: 'asynchronous',
    links: 'may lose, duplicate and reorder messages',
    failures: 'crash-recovery, even with a lost disk; one replica is enough to serve requests',
  }),
  text,
  evaluators: { ...counterEvaluators, ...otherEvaluators },
}

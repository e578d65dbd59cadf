import { groupBy, joinWithAnd, plural, type ExplorationSpec, type NodeId, type OutcomeInput } from '#kit'
import type { State } from '../protocol.ts'
import { isDeliveryNote, toleratesCrashes, type Config } from '../spec.ts'

/** The deliveries of one node, in order. A node is correct if it has never crashed. */
interface Log {
  readonly node: NodeId
  readonly isCorrect: boolean
  readonly texts: readonly string[]
}

const quote = (text: string): string => `“${text}”`

const formatSequence = ({ texts }: Log): string => texts.map(quote).join(', ')

const hasDeliveredAll = (texts: readonly string[]) => (log: Log) => texts.every((text) => log.texts.includes(text))

/** Names a violation of agreement or of uniform agreement if there is one, and otherwise every node's delivery order. */
function describeEnd({ history: logs }: OutcomeInput<State, readonly Log[], Config>): string {
  const texts = [...new Set(logs.flatMap((log) => log.texts))].sort()
  if (texts.length === 0) return 'No node delivers a message'
  const correct = logs.filter(({ isCorrect }) => isCorrect)
  const countDeliveries = (text: string) => correct.filter(hasDeliveredAll([text])).length
  const bySome = texts.filter((text) => countDeliveries(text) > 0 && countDeliveries(text) < correct.length)
  if (bySome.length > 0) return `Only some correct nodes deliver ${joinWithAnd(bySome.map(quote))}`
  const byNone = texts.filter((text) => countDeliveries(text) === 0)
  if (byNone.length > 0) return `Only crashed nodes deliver ${joinWithAnd(byNone.map(quote))}`

  // A node that crashes after its last delivery still counts, so that the crash does not change the outcome.
  const orders = [...groupBy(logs.filter(hasDeliveredAll(texts)), formatSequence)]
  const isEveryNode = logs.every(hasDeliveredAll(texts))
  const describeGroup = (group: readonly Log[]) =>
    orders.length === 1
      ? `Every ${isEveryNode ? 'node' : 'correct node'} delivers`
      : `${joinWithAnd(group.map(({ node }) => node))} ${plural(group.length, 'delivers', 'deliver')}`
  return orders.map(([sequence, group]) => `${describeGroup(group)} ${sequence}`).join('; ')
}

/** The three reliabilities differ only if a node crashes, so one may crash wherever the algorithm tolerates that. */
export const exploration: ExplorationSpec<State, readonly Log[], Config> = {
  timers: [],
  bounds: (config) => ({ crashes: toleratesCrashes(config) ? 1 : 0 }),
  history: {
    id: 'delivery-logs',
    start: (nodes) => nodes.map(({ id }) => ({ node: id, isCorrect: true, texts: [] })),
    step(logs, { type, node }, _before, _after, _config, effects = []) {
      const crashes = type === 'crash' || type === 'wipe'
      const texts = effects.flatMap((effect) =>
        effect.type === 'note' && isDeliveryNote(effect.params.note) ? String(effect.params.values?.['text']) : [],
      )
      if (!crashes && texts.length === 0) return logs
      return logs.map((log) =>
        log.node === node ? { node, isCorrect: log.isCorrect && !crashes, texts: [...log.texts, ...texts] } : log,
      )
    },
  },
  describeEnd,
  risk: {
    checks: ['fifo-order', 'causal-order', 'total-order'],
    isPresent: (nodes) => nodes.some(({ context }) => context.disk.delivered.length > 1),
  },
}

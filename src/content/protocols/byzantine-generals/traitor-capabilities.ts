import type {
  ByzantineCapabilities,
  ByzantineKnowledge,
  ForgeableMessageSpec,
  ByzantineStep,
  ByzantineStrategy,
} from '../../../core/engine/byzantine-types.ts'
import type { NodeId } from '../../../core/engine/protocol.ts'
import { formatSignedOrder } from './definitions.ts'
import type { GeneralsConfig, ByzantineGeneralState, GeneralsOrderMessage, RelayedBattleOrder } from './definitions.ts'
import { formatRelayPath, listRelayPaths, type BattlePlan, type RelayPath } from './oral-message-tree.ts'

/** The signed orders that a traitor can quote, by their notation. It is empty with oral messages. */
type KnownSignatures = Readonly<Record<string, RelayPath>>
type Knowledge = ByzantineKnowledge<ByzantineGeneralState, KnownSignatures, GeneralsConfig>
type Step = ByzantineStep<ByzantineGeneralState, KnownSignatures, GeneralsConfig>

/** A traitor can remove the last signatures from an order, so it also learns each prefix of the path. */
const learnSignatures = (known: KnownSignatures, { path, value }: RelayedBattleOrder): KnownSignatures => ({
  ...known,
  ...Object.fromEntries(
    path.map((_, i) => path.slice(0, i + 1)).map((prefix) => [formatSignedOrder({ value, path: prefix }), prefix]),
  ),
})

/** Returns the paths that a traitor can put in a message, starting with those of the current round. */
function listOwnPaths({ node: { context }, memory, config }: Knowledge): readonly RelayPath[] {
  const { self, commander, lieutenants, round, isSigned } = context
  if (self === commander) return [[self]]
  const others = lieutenants.filter((id) => id !== self)
  const prefixes = isSigned
    ? [[commander], ...Object.values(memory)]
    : Array.from({ length: config.m }, (_, i) => listRelayPaths(commander, others, i + 1)).flat()
  return [...new Map(prefixes.map((path) => [path.join(), [...path, self]])).values()]
    .filter(({ length }) => length <= config.m + 1)
    .sort((a, b) => Number(a.length < round) - Number(b.length < round) || a.length - b.length)
}

/** Returns the message, or why the traitor cannot send it to `to`. */
function buildOrder(
  { node, memory, config }: Knowledge,
  order: RelayedBattleOrder,
  to: NodeId,
): GeneralsOrderMessage | string {
  const { path, value } = order
  if (path.includes(to)) return `${to} is already on the path ${formatRelayPath(path)}`
  if (!node.context.isSigned) return { type: 'order', path, value }
  const forged = path.slice(0, -1).find((_, i) => !memory[formatSignedOrder({ value, path: path.slice(0, i + 1) })])
  return forged !== undefined && config.rules['unforgeable-signatures']
    ? `${node.id} does not have ${forged}’s signature on “${value}”`
    : { type: 'order', path, value, isSigned: true }
}

function getOrderForms(knowledge: Knowledge): readonly ForgeableMessageSpec[] {
  const { id, context } = knowledge.node
  const paths = new Map(listOwnPaths(knowledge).map((path) => [path.join(':'), path]))
  if (paths.size === 0) return []
  const choices = [...paths].map(([value, path]) => ({
    value,
    label: context.isSigned ? value : formatRelayPath(path),
  }))
  return [
    {
      type: 'order',
      recipients: context.lieutenants.filter((other) => other !== id),
      fields: [
        { name: 'path', label: context.isSigned ? 'Signatures' : 'Path', choices },
        { name: 'value', label: 'Value', choices: [{ value: 'attack' }, { value: 'retreat' }] },
      ],
      build(parts, to) {
        const path = paths.get(String(parts['path']))
        if (!path) return `${id} cannot use this path`
        return buildOrder(knowledge, { path, value: parts['value'] === 'attack' ? 'attack' : 'retreat' }, to)
      },
    },
  ]
}

/** Creates a strategy that chooses the value of each message. It withholds a message that it would have to forge. */
const createLyingStrategy = (
  label: string,
  help: string,
  chooseValue: (truth: BattlePlan, to: NodeId, traitor: ByzantineGeneralState) => BattlePlan,
): ByzantineStrategy<ByzantineGeneralState, KnownSignatures, GeneralsConfig> => ({
  label,
  help: `${help} If that needs a signature that it cannot forge, it sends nothing.`,
  getSends: (step) =>
    step.intended.flatMap((send) => {
      const { path, value: truth } = send.message as GeneralsOrderMessage
      const value = chooseValue(truth, send.to, step.node.context)
      if (value === truth) return send
      const message = buildOrder(step, { path, value }, send.to)
      return typeof message === 'string' ? [] : { to: send.to, message }
    }),
})

function splitByHalves(_truth: BattlePlan, to: NodeId, { self, lieutenants }: ByzantineGeneralState): BattlePlan {
  const others = lieutenants.filter((id) => id !== self)
  return others.indexOf(to) < Math.floor(others.length / 2) ? 'attack' : 'retreat'
}

function observeSignatures({ memory, received, node }: Step): KnownSignatures {
  const message = received?.message as Partial<GeneralsOrderMessage> | undefined
  const { path, value } = message ?? {}
  return node.context.isSigned && Array.isArray(path) && value ? learnSignatures(memory, { path, value }) : memory
}

export const traitorousGeneralCapabilities: ByzantineCapabilities<
  ByzantineGeneralState,
  KnownSignatures,
  GeneralsConfig
> = {
  start: ({ context }) => (context.isSigned ? context.signedOrders.reduce(learnSignatures, {}) : {}),
  observe: observeSignatures,
  getForms: getOrderForms,
  partTypes: { order: { path: 'string', value: 'string' } },
  toParts: ({ path, value }: GeneralsOrderMessage) => ({ path: path.join(':'), value }),
  strategies: {
    retreat: createLyingStrategy('Always say retreat', 'Puts “retreat” in every message.', () => 'retreat'),
    opposite: createLyingStrategy('Say the opposite', 'Inverts the value of every message.', (truth) =>
      truth === 'attack' ? 'retreat' : 'attack',
    ),
    split: createLyingStrategy(
      'Split the lieutenants',
      'Says “attack” to the first half of the other lieutenants, and “retreat” to the rest.',
      splitByHalves,
    ),
    selective: {
      label: 'Inform only one lieutenant',
      help: 'Sends each signed order only to the last lieutenant that should get it.',
      only: { algorithm: ['signed'] },
      getSends: ({ intended }) => [...new Map(intended.map((send) => [send.message, send])).values()],
    },
  },
}

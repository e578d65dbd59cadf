import type {
  ByzantineCapabilities,
  ByzantineKnowledge,
  ForgeableMessageSpec,
  ByzantineStrategy,
  ForgedMessageFields,
  ForgedFieldValue,
} from './types.ts'
import { memoizeWeak } from '#lib/memoize.ts'
import { whyForgeryRefused } from '../faults/forgery-limits.ts'
import type { KeyedRng } from '../primitives/keyed-rng.ts'
import { appliesWithSettings } from '../protocol/settings.ts'
import type { Config, Message, NodeId, Protocol, SendMessageParams } from '../protocol.ts'

/** The strategies and message forms that a Byzantine server has in every protocol. */

const getScalarParts = (message: Message): ForgedMessageFields =>
  Object.fromEntries(
    Object.entries(message).filter(
      ([name, value]) => name !== 'type' && !['object', 'undefined'].includes(typeof value),
    ),
  )

const getNearbyValues = (value: ForgedFieldValue): readonly ForgedFieldValue[] =>
  typeof value === 'number' ? [value, value + 1, value - 1] : typeof value === 'boolean' ? [value, !value] : [value]

type MessageExamples = Readonly<Record<string, { readonly message: Message; readonly isForClient: boolean }>>

/** Without signatures, a server can change any simple field of a message that it has seen, and quote the rest. */
const getUnsignedCapabilities = memoizeWeak((protocol: Protocol): ByzantineCapabilities<unknown, MessageExamples> => ({
  start: () => ({}),
  observe({ memory, received, intended, clients }) {
    const fromServer = received && !clients.includes(received.from) ? [{ ...received, to: received.from }] : []
    const examples = [...fromServer, ...intended].map(
      ({ to, message }) => [message.type, { message, isForClient: clients.includes(to) }] as const,
    )
    return { ...memory, ...Object.fromEntries(examples) }
  },
  getForms: ({ memory, peers, clients }) =>
    Object.values(memory).map(({ message, isForClient }) => ({
      type: message.type,
      recipients: isForClient ? clients : peers,
      fields: Object.entries(getScalarParts(message)).map(([name, example]) => ({
        name,
        label: name,
        choices: getNearbyValues(example).map((value) => ({ value })),
        isOpen: true,
      })),
      build(parts, _to, withheld = message) {
        const forged = { ...withheld, ...parts }
        return whyForgeryRefused(protocol, message, forged) ?? forged
      },
    })),
  toParts: getScalarParts,
}))

export const getByzantineCapabilities = (protocol: Protocol): ByzantineCapabilities =>
  protocol.byzantine ?? getUnsignedCapabilities(protocol)

/** Returns the message that `parts` describe, or why the server cannot send it to `to`. */
export function buildByzantineMessage(
  form: ForgeableMessageSpec,
  parts: ForgedMessageFields,
  to: NodeId,
  withheld?: Message,
): Message | string {
  if (!form.recipients.includes(to)) return `${to} cannot receive this message`
  const unknown = Object.keys(parts).find((name) => form.fields.every((field) => field.name !== name))
  if (unknown !== undefined) return `the message has no part “${unknown}”`
  for (const { name, choices, isOpen } of form.fields) {
    const chosen = parts[name]
    if (!choices.some(({ value }) => value === chosen || (isOpen && typeof value === typeof chosen)))
      return `“${name}” must be ${isOpen ? `a ${typeof choices[0]?.value}` : choices.map(({ value }) => value).join(' or ')}`
  }
  return form.build(parts, to, withheld)
}

function buildSends(
  form: ForgeableMessageSpec,
  parts: ForgedMessageFields,
  to: NodeId,
  base?: Message,
): SendMessageParams[] {
  const message = form.build(parts, to, base)
  return typeof message === 'string' ? [] : [{ to, message }]
}

/** Changes one part of a message. Equal messages get the same change from the same `rng`. */
function alterMessage(
  { toParts }: ByzantineCapabilities,
  forms: readonly ForgeableMessageSpec[],
  send: SendMessageParams,
  rng: KeyedRng,
): readonly SendMessageParams[] {
  const { to, message } = send
  const form = forms.find(({ type }) => type === message.type)
  const parts = toParts(message as never)
  const fields = form?.fields.filter(({ name, choices }) => choices.some(({ value }) => value !== parts[name])) ?? []
  if (!form || fields.length === 0) return [send]
  const { name, choices } = rng.pick('part', fields)
  const others = choices.filter(({ value }) => value !== parts[name])
  return buildSends(form, { ...parts, [name]: rng.pick(`${name}/${parts[name]}`, others).value }, to, message)
}

function inventMessages(forms: readonly ForgeableMessageSpec[], rng: KeyedRng): readonly SendMessageParams[] {
  if (forms.length === 0) return []
  const form = rng.pick('form', forms)
  const parts = Object.fromEntries(form.fields.map(({ name, choices }) => [name, rng.pick(name, choices).value]))
  return form.recipients.flatMap((to) => (rng.chance(`to/${to}`, 0.6) ? buildSends(form, parts, to) : []))
}

const createRandomStrategy = (capabilities: ByzantineCapabilities): ByzantineStrategy => ({
  label: 'Lie at random',
  help: 'Alters, withholds and invents messages at random.',
  getSends(step, { rng, stepRng }) {
    if (step.intended.length === 0) return []
    const forms = capabilities.getForms(step)
    const sends = step.intended.flatMap((send, i) => {
      // A fixed group of nodes always gets the same lie, which splits the cluster more often than independent lies do.
      if (rng.chance(`deceives/${send.to}`, 0.4)) return alterMessage(capabilities, forms, send, rng)
      // The key is hashed, so renaming it would change the runs of existing links.
      const roll = stepRng.fraction(`fate/${i}`)
      return roll < 0.1 ? [] : roll < 0.25 ? alterMessage(capabilities, forms, send, stepRng.scope(i)) : [send]
    })
    return stepRng.chance('invents', 0.25) ? [...sends, ...inventMessages(forms, stepRng.scope('invented'))] : sends
  },
})

/** Returns a protocol's Byzantine strategies by id. With `config`, returns only those that apply to these settings. */
export function getByzantineStrategies(protocol: Protocol, config?: Config): ReadonlyMap<string, ByzantineStrategy> {
  const capabilities = getByzantineCapabilities(protocol)
  const strategies: Record<string, ByzantineStrategy> = {
    manual: { label: 'Send by hand', help: 'Sends only the messages that you compose.', getSends: () => [] },
    ...capabilities.strategies,
    silent: { label: 'Stay silent', help: 'Sends nothing.', getSends: () => [] },
    random: createRandomStrategy(capabilities),
    honest: { label: 'Follow the protocol', help: 'Behaves correctly for now, but still counts as faulty.' },
  }
  return new Map(Object.entries(strategies).filter(([, entry]) => !config || appliesWithSettings(entry, config)))
}

/** Returns the knowledge of a Byzantine server, given the states of all present nodes. */
export function getByzantineKnowledge(
  { node, memory, config }: Omit<ByzantineKnowledge, 'peers' | 'clients'>,
  nodes: readonly { readonly id: NodeId; readonly role: string }[],
): ByzantineKnowledge {
  const peers = nodes.flatMap(({ id, role }) => (role === 'client' || id === node.id ? [] : id))
  return { node, memory, config, peers, clients: nodes.flatMap(({ id, role }) => (role === 'client' ? id : [])) }
}

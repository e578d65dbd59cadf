import { offers } from '../capabilities.ts'
import type { Protocol } from '../protocol.ts'

/** Splits a camelCase name of a timer, event or state into lower-case words: `stepDown` → `step down`. */
export const camelCaseToWords = (name: string): string =>
  name.replaceAll(/([a-z])([A-Z])/g, (_, before: string, after: string) => `${before} ${after.toLowerCase()}`)

export type ProtocolLabelSource = Pick<Protocol, 'idLabels' | 'source'>

/** Returns the display name of a message type, timer or state. A user's program keeps its own message names. */
export function getIdLabel(
  { idLabels, source }: ProtocolLabelSource,
  kind: 'messages' | 'timers' | 'states',
  id: string,
) {
  if (source && kind === 'messages') return id

  const labels = idLabels?.[kind] ?? {}
  return Object.hasOwn(labels, id) ? (labels[id] ?? id) : camelCaseToWords(id)
}

/** Formats the `epoch` of a view that does not name it. A module's author knows it only by that word. */
export const formatBareEpoch = (protocol: Protocol, epoch: number): string =>
  `${offers(protocol, 'derivedDisplay') ? 'epoch' : 'term'} ${epoch}`

/** Returns the display name of a statechart event, which is a message type or `<timer>Timeout`. */
export function getStatechartEventLabel(protocol: ProtocolLabelSource, type: string): string {
  if (type === 'op') return 'operation'

  const timer = /^(.+)Timeout$/.exec(type)?.[1]
  if (timer === undefined) return getIdLabel(protocol, 'messages', type)
  return `${getIdLabel(protocol, 'timers', timer)} timeout`
}

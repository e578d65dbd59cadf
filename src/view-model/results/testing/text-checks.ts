import { areConnected } from '#core/engine/network/reachability.ts'
import type { Micros, NodeId } from '#core/engine/protocol.ts'
import { getIdLabel } from '#core/engine/protocol/labels.ts'
import type { Run } from '#runtime/run.ts'
import { getNodeName, getNodeNameInSentence } from '#view-model/scene/text/format.ts'
import type { ShownResult } from '../result.ts'
import type { Evidence, ResultCheck } from './data-checks.ts'

/** A protocol gives its reasons as free text, so these checks have to read the sentences. */

export const textChecks: readonly ResultCheck[] = [checkWording, checkUndelivered, checkTense, checkQuorum]

const MAX_WORDS = 40

const worldAt = ({ timeline }: Run, at: Micros) => timeline.worldAt(timeline.momentAt(at))

/** Returns the nodes that a text names. */
const findNodes = (text: string, run: Run, at: Micros): readonly NodeId[] =>
  worldAt(run, at).nodes.flatMap(({ state: { id } }) => {
    const names = [getNodeName(run.plan, id), getNodeNameInSentence(run.plan, id)]
    return text.split(/, | and /).some((part) => names.includes(part)) ? id : []
  })

function checkWording({ text, detail }: ShownResult): string | undefined {
  if (/undefined|NaN|Infinity|\[object|\{\w+\}|\b[nc]\d+\b| {2}|\.\./.test(`${text} ${detail}`.trim()))
    return 'Broken text'
  return text.split(' ').length > MAX_WORDS ? 'Too long' : undefined
}

function checkUndelivered({ at, text }: ShownResult, { run }: Evidence): string | undefined {
  const [, sender = '', label, receivers = ''] =
    /(?:because|although) ((?:the )?\w+)’s ([^,]+?) did not reach (.*?)(?:, which|, so|, but|\.$)/.exec(text) ??
    /(?:because|although) ((?:the )?\w+)’s ([^,]+?) to ([^,]+?) was lost/.exec(text) ??
    []
  const [from] = findNodes(sender, run, at)
  const { trace, plan } = run.timeline
  const delivered = new Set(trace.flatMap((event) => (event.kind === 'deliver' && event.at <= at ? event.send : [])))
  const missing = trace.flatMap((event) =>
    event.kind === 'send' && event.node === from && event.at <= at && !delivered.has(event.id) ? event.messageId : [],
  )
  const isKnownType = trace.some(
    (event) => event.kind === 'send' && getIdLabel(plan.protocol, 'messages', event.message.type) === label,
  )
  const isMissing = (to: NodeId) =>
    missing.some((id) => id.to === to && (!isKnownType || getIdLabel(plan.protocol, 'messages', id.type) === label))
  return from === undefined || findNodes(receivers, run, at).every(isMissing) ? undefined : 'The message arrived'
}

/** A fault in the present tense must last until the page marks the sentence as earlier. */
function checkTense({ text, until: currentUntil }: ShownResult, { run, shownUntil }: Evidence): string | undefined {
  const until = Math.min(shownUntil, currentUntil - 1)
  const { sides, nodes } = worldAt(run, until)
  if (/partition separates/.test(text) && sides.length === 0) return 'The partition has healed'

  const [, name = ''] = /(?:but|because|and) ((?:the )?\w+) has crashed/.exec(text) ?? []
  const [crashed] = findNodes(name, run, until)
  return nodes.some(({ state }) => state.id === crashed && state.up === 'up') ? 'The node has restarted' : undefined
}

function checkQuorum({ at, text }: ShownResult, { run }: Evidence): string | undefined {
  const world = worldAt(run, at)
  const running = world.nodes.flatMap(({ state, client }) => (!client && state.up === 'up' ? state.id : []))
  const [, remaining] = /(\d+) of \d+ \w+ (?:is|are) still/.exec(text) ?? []
  if (Number(remaining ?? 0) > running.length) return 'Fewer servers are running'

  const [, subject = '', need, reached = ''] =
    /: (\w+) needs (?:all )?(\d+) .*, and reaches only (.*)\.$/.exec(text) ?? []
  const [node] = findNodes(subject, run, at)
  if (node === undefined) return undefined
  const named = findNodes(reached, run, at)
  const isTrue =
    named.length < Number(need) && named.every((id) => running.includes(id) && areConnected(world, node, id))
  return isTrue ? undefined : 'The node reaches other servers'
}

import { ProtocolError } from '#engine/simulator/protocol/error.ts'

const MAX_SENDS_PER_NODE = 20

/** The search tries each message in flight before it checks its limits, so a user's code must not send very many at once. */
export function assertFewSends(sendCount: number, nodeCount: number, eventType: string): void {
  if (sendCount <= MAX_SENDS_PER_NODE * nodeCount) return

  const problem = `The code sends ${sendCount} messages on the event '${eventType}', which is too many to explore.`
  throw new ProtocolError(`${problem} Check for a loop that sends messages.`)
}

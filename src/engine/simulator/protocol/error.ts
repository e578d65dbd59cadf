/**
 * A mistake in a protocol's own code, such as an action that mutates its state. The message names the place and the
 * remedy. If the protocol's code threw, `cause` is that error, and its stack has the line.
 */
export class ProtocolError extends Error {
  override readonly name = 'ProtocolError'
}

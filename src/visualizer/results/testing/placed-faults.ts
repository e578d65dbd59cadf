import { isMovable, type Intervention } from '#engine/simulator/faults/interventions.ts'
import { toMessageRef } from '#engine/simulator/network/message-id.ts'
import { microsToMs, type Micros, type NodeId } from '#engine/simulator/protocol.ts'
import type { TraceEventOf } from '#engine/simulator/trace.ts'
import { createPlayer } from '#visualizer/player/player.ts'
import { SandboxUser } from './sandbox-faults.ts'

/** Faults in the middle of a sandbox's opening. No request follows them. */

type Send = TraceEventOf<'send'>

const OPENING_SECONDS = 10

export class Opening {
  readonly user: SandboxUser
  /** The messages of the opening that arrive at another node. */
  readonly sends: readonly Send[]

  private constructor(user: SandboxUser) {
    const { timeline } = user.player.run()
    const events = timeline.trace.slice(0, timeline.traceCount(user.player.getState().moment))
    const arrived = new Set(events.flatMap((event) => (event.kind === 'deliver' ? event.send : [])))
    const sends = events.filter((event) => event.kind === 'send')
    this.user = user
    this.sends = sends.filter(({ id, node, messageId }) => arrived.has(id) && node !== messageId.to)
  }

  static async open(slug: string): Promise<Opening> {
    const user = await SandboxUser.open(slug)
    const lastMs = Math.max(0, ...user.player.run().plan.script.map(({ atMs }) => atMs))
    return new Opening(user.wait(OPENING_SECONDS + lastMs / user.player.run().plan.pace))
  }

  /** The faults and repairs that belong to the opening. */
  get faults(): readonly Intervention[] {
    return this.user.player.run().plan.script.filter(isMovable)
  }

  /** Returns a user whose script has the entries `added` instead of `removed`. */
  place(added: readonly Intervention[], removed: readonly Intervention[] = []): SandboxUser {
    const { player, sandbox, rules } = this.user
    const base = player.run().extendPast(this.user.toMicros(6 * OPENING_SECONDS))
    const run = base.edit([...base.plan.script.filter((entry) => !removed.includes(entry)), ...added])
    return new SandboxUser(createPlayer({ run, at: 0 }), sandbox, rules)
  }

  /** Converts seconds of playback to milliseconds. */
  toMs(seconds: number): number {
    return microsToMs(this.user.toMicros(seconds))
  }

  delay(send: Send, seconds: number): Intervention {
    return { do: 'hold', atMs: getFlightMs(send), ...toMessageRef(send.messageId), forMs: this.toMs(seconds) }
  }

  drop(send: Send): Intervention {
    return { do: 'drop', atMs: getFlightMs(send), ...toMessageRef(send.messageId) }
  }

  /** Returns the partition of `node` from all others while `send` is in flight, and its heal. */
  isolate(node: NodeId, send: Send, seconds: number): readonly [Intervention, Intervention] {
    const others = this.user.player.world().nodes.flatMap(({ state }) => (state.id === node ? [] : state.id))
    const atMs = getFlightMs(send, 4)
    return [
      { do: 'partition', atMs, sides: [[node], others] },
      { do: 'heal', atMs: Math.ceil(atMs + this.toMs(seconds)) },
    ]
  }

  /** Returns the crash of `node` while `send` is in flight, and its restart. */
  crash(node: NodeId, send: Send, seconds: number): readonly [Intervention, Intervention] {
    const atMs = getFlightMs(send)
    return [
      { do: 'crash', atMs, node },
      { do: 'restart', atMs: Math.ceil(atMs + this.toMs(seconds)), node },
    ]
  }
}

function getFlightMs({ at, arrivesAt }: Send, parts = 2): number {
  const time: Micros = at + Math.ceil((arrivesAt - at) / parts)
  return microsToMs(time)
}

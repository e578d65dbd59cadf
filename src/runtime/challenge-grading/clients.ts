import { toNodeSpecs } from '../../core/engine/display-names.ts'
import { msToMicros, type NodeId, type Value } from '../../core/engine/protocol.ts'
import type { KeyedRng } from '../../core/engine/keyed-rng.ts'
import type { OperationRecord } from '../../core/engine/world.ts'
import type { Challenge } from '../../content/challenges/challenge.ts'
import type { AdaptiveNemesis } from './adaptive-nemesis.ts'

export interface Request {
  readonly op: string
  readonly key?: string
  readonly value?: Value
}

/** What has become of a request by now; undefined before it is made. */
export type Receipt = () => OperationRecord | undefined

export const KEYS = ['tea', 'milk'] as const
const GREETINGS = ['good morning', 'is it raining', 'who is there', 'tea for two', 'can you hear me']

/** Between a request that came to nothing and the next try. */
const AGAIN_MS = 150

/** So many requests in a row must go unanswered before a program is blamed: one, where nothing but the program can be the cause. */
export const inARowOf = ({ gracePeriodMs: patienceMs, quorum: needs }: Challenge): number =>
  patienceMs > 0 ? 3 : needs === 'all' ? 1 : 2

/** The clients of a run. What they say is drawn, so that no program can know an answer without having kept it. */
export class Clients {
  private readonly director: AdaptiveNemesis
  private readonly rung: Challenge
  private readonly draw: () => KeyedRng
  private readonly last = new Map<NodeId, Receipt>()
  private number = 0

  constructor(director: AdaptiveNemesis, rung: Challenge, draw: () => KeyedRng) {
    this.director = director
    this.rung = rung
    this.draw = draw
  }

  key(): string {
    return this.draw().pick('key', KEYS)
  }

  /** The rung's own request. No two write, order or tell the same. */
  change(key = this.key()): Request {
    const { requests: op } = this.rung
    const dice = this.draw()
    const step = dice.integer('step', 1, 9)
    this.number += step
    if (op === 'generate') return { op }
    if (op === 'echo') return { op, value: `${dice.pick('greeting', GREETINGS)} ${this.number}` }
    if (op === 'broadcast') return { op, value: `bus ${this.number} is late` }
    return op === 'add' ? { op, value: step } : { op, key, value: this.number }
  }

  /** What shows whether changes were kept; where nothing can be read, one more of them. */
  read(key = this.key()): Request {
    const { requests } = this.rung
    if (requests === 'echo' || requests === 'generate') return this.change()
    return requests === 'write' || requests === 'append' ? { op: 'read', key } : { op: 'read' }
  }

  /** One who waits for no answer, as soon as there is one. */
  free(): NodeId {
    const all = toNodeSpecs('c', this.rung.clients).map(({ id }) => id)
    const idle = () => all.filter((id) => isOver(this.last.get(id)))
    if (idle().length === 0) this.director.until(() => idle().length > 0, this.longestMs)
    // Ana and Ben are the ones whom the stories name.
    return this.draw().pick('client', idle().length > 0 ? idle().slice(0, 2) : all)
  }

  /** Does not wait for the answer. */
  ask(to: NodeId, request: Request, client = this.free()): Receipt {
    const { director } = this
    const at = msToMicros(director.nextMs)
    director.order({ do: 'op', client, to, ...request })
    const receipt = () => director.operations.findLast((each) => each.client === client && each.calledAt === at)
    this.last.set(client, receipt)
    return receipt
  }

  /** Waits until it has an outcome, or for `mostMs`, and says whether it was answered OK. */
  hear(receipt: Receipt, mostMs = this.longestMs): boolean {
    this.director.until(() => isOver(receipt), mostMs)
    return receipt()?.outcome === 'ok'
  }

  hearAll(): void {
    this.director.until(() => [...this.last.values()].every(isOver), this.longestMs)
  }

  /**
   * Tries until it succeeds, which is at once for most programs. Otherwise it goes on until the checks can blame the program: past the
   * rung's patience, and some times more. Says whether it succeeded.
   */
  insist(attempt: () => boolean): boolean {
    const { director, rung } = this
    const dueMs = Math.max(director.nextMs, director.disturbedMs) + rung.gracePeriodMs
    for (let owed = 0; owed < inARowOf(rung);) {
      if (director.nextMs >= dueMs) owed++
      if (attempt()) return true
      director.wait(Math.max(AGAIN_MS, Math.floor((dueMs - director.nowMs) / 8)))
    }
    return false
  }

  /** Each redirect renews a client's patience. */
  private get longestMs(): number {
    const { clientTimeoutMs, clientRetries = 0 } = this.rung.knobs
    return 2 * clientTimeoutMs * (clientRetries + 1)
  }
}

const isOver = (receipt: Receipt | undefined): boolean =>
  receipt === undefined || (receipt()?.outcome ?? 'open') !== 'open'

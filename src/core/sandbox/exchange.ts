import { memoizeWeak } from '../../lib/memoize.ts'
import { lengthOf, readAnswer, type Answer, type Fields } from './guest-output.ts'
import { writtenOf, type Memory, type Written } from './data.ts'
import type { Outside } from './quickjs-vm.ts'
import { packed } from './pack.ts'
import type { Unpacked } from './unpack.ts'

/** The node's clock, and the event's draw. */
export interface Moment {
  readonly wallMs: number
  readonly seed: number
}

/** What a program is told only if it asks. Where it does not, it would have done the same at any moment, on any server, with any log. */
export interface Situation extends Memory {
  readonly me: string
  readonly peers: readonly string[]
  readonly moment?: Moment
}

/** What `world.js` asks for. From 0 on: the large fields of `state`, and then those of `disk`. */
export const [SEAT, MOMENT] = [-2, -1]

/** When the top of a program runs on its own. */
const NO_MOMENT: Moment = { seed: 1, wallMs: 0 }

const packedOnce = memoizeWeak((field: object) => packed(field))
const textOnce = memoizeWeak((peers: readonly string[]) => JSON.stringify(peers))

function fieldAt({ state, disk }: Situation, place: number): readonly [Written, number] {
  const first = writtenOf(state)
  return place < first.large.length ? [first, place] : [writtenOf(disk), place - first.large.length]
}

/** Stands for what `fetch` gives: see `Outcomes`. */
export function replyIn(situation: Situation, place: number): string | number {
  const { me, peers, moment = NO_MOMENT } = situation
  if (place === SEAT) return textOnce(peers) + me
  if (place === MOMENT) return `${moment.seed} ${moment.wallMs}`
  const [{ largeSerials }, at] = fieldAt(situation, place)
  return largeSerials[at] ?? 0
}

const changedLength = ({ changed }: Fields): number => {
  let length = 0
  for (const { text } of changed.values()) length += text.length
  return length
}

/** What passes between the interpreter and the outside in the course of one call. */
export class Exchange implements Outside {
  readonly expected: unknown
  /** The places on which the outcome depends, in the order in which it came to depend on them. */
  readonly asked = new Set<number>()
  readonly #situation: Situation
  readonly #given: Unpacked[] = []

  constructor(situation: Situation) {
    this.#situation = situation
    this.expected = [situation.state, situation.disk]
  }

  fetch(place: number): Uint8Array {
    this.asked.add(place)
    const { me, peers, moment = NO_MOMENT } = this.#situation
    if (place === SEAT) return packed({ me, peers })
    if (place === MOMENT) return packed(moment)
    const [{ data, large }, at] = fieldAt(this.#situation, place)
    const field = data?.[large[at] ?? '']
    return typeof field === 'object' && field !== null ? packedOnce(field) : packed(field)
  }

  take(given: Unpacked): void {
    this.#given.push(given)
  }

  /** Of all that was given. */
  get length(): number {
    return lengthOf(this.#given)
  }

  /** `said`: what the call has returned. `length`: of what is new in the answer. Throws a `Refusal`. */
  read(said: string): { readonly answer: Answer; readonly length: number } {
    const [state, disk] = [writtenOf(this.#situation.state), writtenOf(this.#situation.disk)]
    const answer = readAnswer(said, this.#given, state, disk)
    // Whether a field that is written unread has changed depends on what it held.
    this.#dependOn(state, 0, answer.state.unread)
    this.#dependOn(disk, state.large.length, answer.disk.unread)
    const length = lengthOf(this.#given.slice(0, -1)) + changedLength(answer.state) + changedLength(answer.disk)
    return { answer, length }
  }

  /** For a call that has failed: finding its line plays it again, and that may ask for more. */
  dependOnAll(): void {
    const [state, disk] = [writtenOf(this.#situation.state), writtenOf(this.#situation.disk)]
    for (let place = SEAT; place < state.large.length + disk.large.length; place++) this.asked.add(place)
  }

  #dependOn({ large }: Written, first: number, unread: ReadonlySet<string>): void {
    large.forEach((name, i) => unread.has(name) || this.asked.add(first + i))
  }
}

import type { Micros, Protocol } from '../../core/engine/protocol.ts'
import type { LossReason } from '../../core/engine/trace.ts'
import type { Ending } from './undelivered.ts'
import { pillText } from './node-face.ts'
import type { Point } from './layout/geometry.ts'
import type { NameOf } from './display-names.ts'
import { birthKey } from './packets.ts'
import { strings } from './strings.ts'
import { along, flown, type Way } from './link-geometry.ts'

/** Where a message ended, and why; it fades. */
export interface End extends Point {
  readonly key: string
  readonly why: LossReason
  readonly text: string
  /** Where the message set out. */
  readonly from: Point
  /** On which side of the sign its word is liked best. */
  readonly side: 'left' | 'right'
  /** 1: new; 0: gone. */
  readonly strength: number
  readonly title: string
}

const MOST_ENDS = 16
/** An end stays as it is for this share of its time, and fades in the rest. */
const STEADY = 0.6

/** The newest of them, one for each place: a stream that runs into a crack is one. */
export function endsOf(
  endings: readonly Ending[],
  at: Micros,
  lastsUs: Micros,
  protocol: Protocol,
  nameOf: NameOf,
  wayOf: (from: string, to: string) => Way | undefined,
): readonly End[] {
  const ends = new Map<string, End>()
  for (const ending of endings) {
    const place = placeKey(ending)
    const age = (at - ending.at) / lastsUs
    const way = wayOf(ending.birth.from, ending.birth.to)
    if (ends.size >= MOST_ENDS || age > 1 || ends.has(place) || !way) continue
    ends.set(place, endOf(ending, place, age, way, pillText(protocol, ending.message, nameOf), nameOf))
  }
  return [...ends.values()]
}

/** What meets a crack from both ends, and what comes to a dead node, has one place; the rest ended where it was. */
function placeKey({ why, birth }: Ending): string {
  if (why === 'blocked') return `blocked:${[birth.from, birth.to].toSorted().join('|')}`
  if (why === 'refused') return `refused:${birth.to}`
  return birthKey(birth)
}

function endOf(ending: Ending, key: string, age: number, way: Way, pill: string, nameOf: NameOf): End {
  const { birth, why } = ending
  const { x, y } = pointOf(ending, way)
  const message = strings.message({ message: pill, from: nameOf(birth.from), to: nameOf(birth.to) })
  const { title } = endingTexts[why]
  return {
    key,
    why,
    x,
    y,
    from: way.start,
    text: endingWord(why),
    side: sideOf(ending, way),
    strength: age < STEADY ? 1 : Math.max(0, (1 - age) / (1 - STEADY)),
    title: title({ message }),
  }
}

/** Beyond the crack that stopped it; else on the side of whichever node is farther away. */
function sideOf({ why, progress }: Ending, { start, end }: Way): End['side'] {
  const isBackwards = why === 'refused' || (why !== 'blocked' && progress >= 0.5)
  return end.x < start.x === isBackwards ? 'right' : 'left'
}

const endingTexts = {
  blocked: { word: strings.blocked, title: strings.wasBlocked },
  lost: { word: strings.lost, title: strings.wasLost },
  dropped: { word: strings.dropped, title: strings.wasDropped },
  refused: { word: strings.notReceived, title: strings.wasRefused },
} as const satisfies Record<LossReason, unknown>

/** `not received`. */
export const endingWord = (why: LossReason): string => endingTexts[why].word()

function pointOf({ why, progress }: Ending, way: Way): Point {
  if (why === 'blocked') return way.barrier
  return why === 'refused' ? way.doorstep : along(way, flown(progress), false)
}

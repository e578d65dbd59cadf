import type { Collection, ItemState, Item } from '../../core/engine/visuals.ts'
import { translate } from '../../lib/i18n.ts'
import type { NameOf } from './display-names.ts'
import { strings } from './strings.ts'

/** One thing, or several that follow on each other, as the stage shows what lies on a node. */
export interface Bundle {
  readonly text: string
  /** The same without its key, where all things of its place have one and the same. */
  readonly brief?: string
  /** Of all its things. */
  readonly stamp?: string
  /** risk: told OK, and nowhere else; lost: told OK, and nobody can bring it back. */
  readonly state: ItemState | 'risk' | 'lost'
  /** The operations that wrote it. */
  readonly ops: readonly string[]
}

/** What lies on a node in one place. */
export interface Pile extends Pick<Collection, 'key' | 'as'> {
  readonly name: string
  readonly bundles: readonly Bundle[]
  /** Its things have names and not an order: none is newer than the others, or worth more. */
  readonly isTable: boolean
}

/** Operations that were acknowledged and may be lost, or are. */
export type Risks = ReadonlyMap<string, 'atRisk' | 'lost'>

/** No node has room for more places, and nobody reads more things of one state: they are counted. A receipt has room for less. */
const MOST = { piles: 2, things: 6, told: 3 }

/** Its first row, and every box and queue: further rows are for the panel. */
export const pilesOf = (
  places: readonly Collection[],
  endangered: Risks,
  nameOf: NameOf = (id) => id,
): readonly Pile[] =>
  places
    .filter((place) => place.as !== 'row' || place === places.find(({ as }) => as === 'row'))
    .map(({ key, as, name, items: things }) => ({
      key,
      as,
      name: translate(name),
      isTable: as === 'row' && things.every(({ at }) => typeof at === 'string'),
      bundles: bundlesOf(
        things.map((thing) => ({ ...thing, text: wordsOf(thing, nameOf) })),
        endangered,
      ),
    }))
    .filter(({ bundles }) => bundles.length > 0)
    .slice(0, MOST.piles)

/** What stands in a column with a name says so: `x = 2`. */
function wordsOf({ at, text }: Item, nameOf: NameOf): string {
  const words = nameOf(text)
  return typeof at === 'string' && words !== '' && at !== text ? `${nameOf(at)} = ${words}` : words
}

interface Run {
  readonly state: Bundle['state']
  readonly stamp: string | undefined
  readonly pieces: Piece[]
  count: number
}

interface Piece {
  readonly key: string
  readonly first: string
  last: string
  readonly ops: string[]
}

/** What is the same is said once: `1–51`, or, where it `isTold` without the rest, `x = 1–51`. */
export function bundlesOf(things: readonly Item[], endangered: Risks, isTold = false): readonly Bundle[] {
  const runs: Run[] = []
  for (const thing of things) {
    const words = translate(thing.text)
    if (words === '') continue
    const state = stateOf(thing, endangered)
    let run = runs.at(-1)
    const { shortVersion: stamp } = thing
    if (run?.state !== state || run.stamp !== stamp) runs.push((run = { state, stamp, pieces: [], count: 0 }))
    run.count++
    add(run.pieces, words, thing.op)
  }
  const keys = new Set(runs.flatMap(({ pieces }) => pieces.map(({ key }) => key)))
  return runs.flatMap(({ state, stamp, pieces, count }): readonly Bundle[] =>
    pieces.length > (isTold ? MOST.told : MOST.things)
      ? [
          {
            text: strings.entries({ count }),
            ...(stamp && { stamp }),
            state,
            ops: pieces.flatMap(({ ops }) => ops),
          },
        ]
      : pieces.map((piece) => ({
          text: textOf(piece, keys.size === 1 && !isTold),
          ...(keys.size === 1 && piece.key !== '' && { brief: rangeOf(piece) }),
          ...(stamp && { stamp }),
          state,
          ops: piece.ops,
        })),
  )
}

function stateOf({ state = 'plain', op }: Item, endangered: Risks): Bundle['state'] {
  const fate = op === undefined ? undefined : endangered.get(op)
  if (fate === 'lost') return 'lost'
  // Another server still has what this one has set aside.
  return fate === undefined || state === 'out' ? state : 'risk'
}

const ASSIGNED = /^([^=]+) = ([^=]+)$/

const isNext = (last: string, value: string): boolean => /^\d+$/.test(last) && String(Number(last) + 1) === value

/** To the piece before it, if it goes on there. */
function add(pieces: Piece[], words: string, op: string | undefined): void {
  const [, key = '', value = words] = ASSIGNED.exec(words) ?? []
  let piece = pieces.at(-1)
  if (piece && key !== '' && piece.key === key && isNext(piece.last, value)) piece.last = value
  else pieces.push((piece = { key, first: value, last: value, ops: [] }))
  if (op !== undefined) piece.ops.push(op)
}

const rangeOf = ({ first, last }: Piece): string => (first === last ? first : strings.range({ first, last }))

const textOf = (piece: Piece, isOnlyKey: boolean): string =>
  piece.key === '' || (isOnlyKey && piece.first !== piece.last) ? rangeOf(piece) : `${piece.key} = ${rangeOf(piece)}`

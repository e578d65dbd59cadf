import { memoizeWeak } from '../../../lib/memoize.ts'
import type { CrackPath } from './crack.ts'
import { bodyOf, edgesOf } from './node-extents.ts'
import { isWithin, meeting, overlap } from './geometry.ts'
import type { Layout } from './layout.ts'
import { rectOfWords, rectsOf } from './slots.ts'
import { alone, type WordRoom } from './label-slots.ts'

/** Of `cut at 5.05 s`, in its type. */
const WIDTH = 7.4

/** Since when: beside the first crack, as low as possible, on its left rather than its right. Undefined: there is no room. */
export const roomForSince = memoizeWeak((layout: Layout, clients: ReadonlySet<string>): WordRoom | undefined => {
  const {
    box,
    sizes,
    places,
    rooms,
    regions,
    faults: [fault],
  } = layout
  if (!fault) return undefined
  const taken = [
    ...regions.map(({ rect }) => rect),
    ...[...places].flatMap(([id, place]) => [
      bodyOf({ ...place, client: clients.has(id) }, sizes),
      ...rectsOf(rooms.get(id), sizes),
    ]),
  ]
  const away = 14 * Math.max(sizes.unit, 0.6)
  const half = sizes.small * 0.7
  for (const share of [1, 0.75, 0.5, 0.25, 0]) {
    const y = Math.min(Math.max(share * box.height, sizes.small), box.height - sizes.small * 1.4)
    const xs = xsWithin(fault, y - half, y + half, box.width)
    if (xs.length === 0) continue
    for (const anchor of ['end', 'start'] as const) {
      const x = anchor === 'end' ? Math.min(...xs) - away : Math.max(...xs) + away
      const room = alone(x, y, anchor, sizes.small * WIDTH)
      const rect = rectOfWords(room, sizes)
      if (isWithin(rect, edgesOf(box)) && !taken.some((other) => overlap(rect, other))) return room
    }
  }
  return undefined
})

/** Where the crack is, from one height to another: it goes to and fro beside a word. */
const xsWithin = (fault: CrackPath, top: number, bottom: number, width: number): readonly number[] => [
  ...fault.filter(({ y }) => y > top && y < bottom).map(({ x }) => x),
  ...[top, bottom].flatMap((y) => xAt(fault, y, width) ?? []),
]

/** Where a level line meets the crack. */
function xAt(fault: CrackPath, y: number, width: number): number | undefined {
  for (let i = 1; i < fault.length; i++) {
    const [c, d] = [fault[i - 1], fault[i]]
    const share = c && d && meeting({ x: 0, y }, { x: width, y }, c, d)
    if (share !== undefined) return share * width
  }
  return undefined
}

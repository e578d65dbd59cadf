/** The stage's box in pixels, and how much larger than on a laptop its type is (a projector's is 1.6 or more). */
export interface Box {
  readonly width: number
  readonly height: number
  readonly scale: number
  /** Where names would be lost in that type, it may be as small as this. */
  readonly leastScale?: number
  /** For the sake of what is written under them, discs may shrink to this share. */
  readonly leastShare?: number
}

/** Everything that is measured in the size of a node. */
export interface Sizes {
  /** Of a server's disc. */
  readonly radius: number
  /** Half of a client's square. */
  readonly client: number
  /** Type, in pixels. */
  readonly name: number
  readonly label: number
  readonly small: number
  readonly pill: number
  /** No packet is wider. */
  readonly packet: number
  readonly cell: number
  readonly cellHeight: number
  readonly gap: number
  /** 1 where a disc is as large as signs and strokes are drawn for. */
  readonly unit: number
  /** So many nodes that they say what they are when they are asked, and that messages are dots. */
  readonly crowded: boolean
}

/** Half of a packet's width and height, by its text; dots are half as high as a line. The drawing measures more exactly. */
export const packetHalf = (
  text: string,
  routine: boolean,
  { pill, packet, unit, crowded }: Sizes,
): { readonly x: number; readonly y: number } =>
  routine || crowded
    ? { x: 5 * unit, y: 5 * unit }
    : { x: Math.min(text.length * pill * 0.27 + 13 * unit, packet / 2), y: pill * 0.95 }

/** A client's name is as large as this, below its square. */
export const clientNameSize = ({ small }: Sizes): number => small * 1.14

/** The stage of a laptop, left of the tools. */
const STAGE_AREA = 956 * 540
/** Of a disc there, by how many servers share it. */
const RADII = [
  { servers: 1, radius: 84 },
  { servers: 2, radius: 72 },
  { servers: 3, radius: 64 },
  { servers: 5, radius: 52 },
  { servers: 9, radius: 44 },
  { servers: Infinity, radius: 30 },
]
/** Of a disc at which strokes, crowns and signs are as they are drawn. */
const PLAIN_RADIUS = 58
const LEAST_UNIT = 0.45
/** The radius of a disc that takes `S42`, in lines of small type. */
const NAME_ROOM = 1.55
/** Of labels on a laptop; on a phone a size smaller, and never less. */
export const TEXT = 14
const SMALL_TEXT = 13
const PHONE = 500

export const isPhone = ({ width }: Box): boolean => width < PHONE

/** Not much wider than high, as on a phone that is held upright. */
export const isUpright = (box: Box): boolean => box.width < box.height * (isPhone(box) ? 1.4 : 1.3)

/** The radius that the box alone would allow for so many servers. */
export function largestRadius({ width, height, scale }: Box, servers: number): number {
  const share = Math.sqrt((width * height) / STAGE_AREA)
  const { radius } = RADII.find((each) => servers <= each.servers) ?? { radius: 0 }
  return Math.min(radius * Math.min(Math.max(share, 0.6), Math.max(1.25, scale * 0.82)), height * 0.155, width * 0.13)
}

export function sizesFor(radius: number, { width, scale }: Box): Sizes {
  const unit = radius / PLAIN_RADIUS
  const text = (width < PHONE * scale ? SMALL_TEXT : TEXT) * scale
  return {
    radius,
    client: Math.max(30 * unit, 10),
    name: Math.max(radius * 0.45, 17.5 * scale),
    label: text,
    small: text,
    pill: text,
    packet: Math.max(width * 0.23, text * 13),
    cell: text,
    cellHeight: text * 1.9,
    gap: Math.max(4 * unit, 3),
    unit,
    crowded: false,
  }
}

/** On a ring of small discs, crowns and marks shrink less than the discs do, or nobody could tell them apart. */
export function crowdedSizes(radius: number, box: Box): Sizes {
  const unit = Math.max(radius / PLAIN_RADIUS, LEAST_UNIT * box.scale)
  return { ...sizesFor(unit * PLAIN_RADIUS, box), radius, client: radius * 0.9, crowded: true }
}

/** Is a server's name on its disc? Only on a ring the discs may be too small for that. */
export const hasNameInside = ({ radius, small, crowded }: Sizes): boolean => !crowded || radius >= small * NAME_ROOM

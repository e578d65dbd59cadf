import type { NodeId } from '../engine/protocol.ts'
import { getInterventionTraits, type Intervention, type InterventionOf } from '../engine/interventions.ts'
import { placeOf } from './learner-changes.ts'

/**
 * What the lines of a script have done to the servers so far, as `core/engine/apply-intervention.ts` carries them out. Where the script alone does not tell,
 * something is taken to hamper them: then nothing is owed, and nobody is blamed.
 */
export interface ActiveFaults {
  readonly down: readonly NodeId[]
  readonly paused: readonly NodeId[]
  readonly sides: readonly (readonly NodeId[])[]
  /** The lines whose faults last, or may. */
  readonly hampering: readonly Intervention[]
}

export const NO_FAULTS: ActiveFaults = { down: [], paused: [], sides: [], hampering: [] }

export function after(line: Intervention, weather: ActiveFaults): ActiveFaults {
  const { down, paused, hampering } = weather
  switch (line.do) {
    case 'crash':
      return { ...weather, down: [...down, line.node], paused: but(line.node, paused) }
    case 'pause':
      return down.includes(line.node) ? weather : { ...weather, paused: [...paused, line.node] }
    // Whoever is wiped while it is not down starts anew.
    case 'resume':
    case 'wipe':
      return { ...weather, paused: but(line.node, paused) }
    case 'restart': {
      if (paused.includes(line.node) || isRole(line.node)) return weather
      const stays = (each: Intervention) => !hasRoomAgain(each) || placeOf(each) !== line.node
      return { ...weather, down: but(line.node, down), hampering: hampering.filter(stays) }
    }
    // From then on the script alone does not tell who belongs to them, or whether a lie has been the death of one.
    case 'add':
    case 'remove':
    case 'tamper':
      return withFault(weather, line)
    case 'partition':
      return { ...weather, sides: line.sides }
    case 'heal':
      return healed(line, weather)
    // A clock that is set wrong keeps nobody from anything.
    case 'skew':
      return weather
    default: {
      const others = hampering.filter((each) => !replaces(line, each))
      const mayHaveStopped = hasRoomAgain(line) && others.length < hampering.length
      const lasts = mayHaveStopped || getInterventionTraits(line.do).lasting?.isActive(line)
      return { ...weather, hampering: lasts ? [...others, line] : others }
    }
  }
}

export const withFault = (weather: ActiveFaults, line: Intervention): ActiveFaults => ({
  ...weather,
  hampering: [...weather.hampering, line],
})

function healed(line: InterventionOf<'heal'>, weather: ActiveFaults): ActiveFaults {
  if (line.partitionOnly) return { ...weather, sides: [] }
  const isEverywhere = line.from === undefined && line.to === undefined
  const ends = (each: Intervention) =>
    getInterventionTraits(each.do).target === 'link'
      ? isEverywhere || isSamePlace(line, each)
      : line.all === true && hasRoomAgain(each)
  return {
    ...(line.all ? NO_FAULTS : weather),
    sides: isEverywhere ? [] : weather.sides,
    hampering: weather.hampering.filter((each) => !ends(each)),
  }
}

/** A server may have stopped when its disk was full: it is known to run only once it has been started again. */
const hasRoomAgain = (line: Intervention): boolean => line.do === 'diskFull' && !line.on

/** Each direction of a link has faults of its own, and so has each type of message. */
function replaces(line: Intervention, earlier: Intervention): boolean {
  if (line.do !== earlier.do || !isSamePlace(line, earlier)) return false
  return typeOf(line) === typeOf(earlier) && [undefined, onlyFrom(earlier)].includes(onlyFrom(line))
}

const typeOf = (line: Intervention) => ('type' in line ? line.type : undefined)
const onlyFrom = (line: Intervention) => ('oneWay' in line && line.oneWay ? line.from : undefined)

const isSamePlace = (a: Intervention, b: Intervention): boolean =>
  placeOf(a) === placeOf(b) && !placeOf(a).split(' ').some(isRole)

const but = (node: NodeId, ids: readonly NodeId[]) => ids.filter((id) => id !== node || isRole(id))

/** `@leader` may be another server each time that it is named. */
const isRole = (id: NodeId): boolean => id.startsWith('@')

/** The running servers, by who reaches whom. None while something else hampers them, or a line names them by their roles. */
export function groupsIn(
  { down, paused, sides, hampering }: ActiveFaults,
  servers: readonly NodeId[],
): readonly (readonly NodeId[])[] {
  const [away, named] = [[...down, ...paused], sides.flat()]
  if (hampering.length > 0 || [...away, ...named].some(isRole)) return []
  const running = servers.filter((id) => !away.includes(id))
  if (sides.length === 0) return [running]
  // A server on no side reaches both, and a client on one side does not reach all.
  const isPlain = named.length === servers.length && servers.every((id) => named.includes(id))
  return isPlain ? sides.map((side) => side.filter((id) => running.includes(id))) : []
}

import { microsToMs, type Micros, type NodeId } from '../../core/engine/protocol.ts'
import type { Plan } from '../../core/engine/plan.ts'
import { translate } from '../../lib/i18n.ts'
import { strings } from './strings.ts'

// The command line and the page say things the same way.

/** `nameOf` among the nodes of one moment. */
export type NameOf = (id: NodeId) => string

/** What people call a node: `S1`, `Ana`; what is no node's id stands for itself. */
export function nameOf(plan: Plan, id: string): string {
  const planned = plan.nodes.find((node) => node.id === id)
  if (planned) return planned.name
  const isAdded = plan.script.some((line) => line.do === 'add' && line.node === id)
  return isAdded ? id.toUpperCase() : id
}

/** Names that say what a node is. */
const THINGS = /^(Backup|Bank|Database|Keeper|Master|Monitor|Primary|Spare|Storage)$/

/** Within a sentence: `S1`, `Ana`, `the bank`. */
export function calledOf(plan: Plan, id: string): string {
  const name = nameOf(plan, id)
  return THINGS.test(name) ? strings.thing({ name: name.toLowerCase() }) : name
}

/** `S1, S2, S3`. */
export const commas = (texts: readonly string[]): string =>
  texts.length === 0 ? '' : texts.reduce((before, next) => strings.comma({ before, next }))

/** More names than these are not read, but counted. */
const MOST_NAMES = 9
const NAMED = 3

/** A list as people say it: `S1, S2 and S3`. */
export function listOf(names: readonly string[]): string {
  if (names.length > MOST_NAMES) {
    return strings.andMore({ before: commas(names.slice(0, NAMED)), count: names.length - NAMED })
  }
  const last = names.at(-1)
  if (last === undefined || names.length < 2) return names.join('')
  return strings.and({ before: commas(names.slice(0, -1)), last })
}

/** What tells how a run's times are said. */
export type Timed = Pick<Plan, 'pace' | 'protocol'>

/**
 * The observer's time, in seconds or in what the protocol's seconds stand for. Three decimals where a second of watching holds less
 * than a tenth of a second; days are whole, unless `apart`, how far from each other the places of a ruler are, asks for more.
 */
export function timeText(at: Micros, { pace, protocol }: Timed, apart?: Micros): string {
  const seconds = microsToMs(at) / 1000
  const isDay = protocol.timeUnit === 'day'
  const usual = isDay ? 0 : pace < 100 ? 3 : 2
  const digits = apart === undefined ? usual : Math.max(0, Math.ceil(-Math.log10(apart / 1_000_000)))
  if (!isDay) return strings.seconds({ number: seconds.toFixed(digits) })
  return strings.day({ number: digits === 0 ? Math.floor(seconds) : seconds.toFixed(digits) })
}

interface Broken {
  readonly at?: Micros
  readonly violatedAt?: Micros
}

/** When a promise broke. Where only the state at the end speaks against it, no event has that time. */
export const brokenText = ({ at = 0, violatedAt: brokeAt = at }: Broken, plan: Plan): string =>
  brokeAt >= plan.endsAt ? strings.theEnd() : timeText(brokeAt, plan)

/** `stepDown` → `step down`. */
export const timerText = (name: string): string =>
  translate(
    name.replaceAll(/([a-z])([A-Z])/g, (_, before: string, after: string) => `${before} ${after.toLowerCase()}`),
  )

/** `Side 1`: nodes have letters often enough. */
export const sideText = (place: number): string => strings.side({ number: place + 1 })

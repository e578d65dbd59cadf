import { strToU8 } from 'fflate'
import * as v from 'valibot'
import { isRecord } from '../../core/engine/errors.ts'
import type { Stop } from '../../core/engine/scenario.ts'
import { mergePatch } from '../../core/engine/parse-scenario.ts'
import type { DeepReadonly } from '../../core/engine/schema.ts'
import { isSame, patchBetween } from './edits.ts'
import { crc16 } from './envelope.ts'

/**
 * Stops, told by how they differ from the scenario's. Those that are gone or changed are named by when they come, so that a scenario
 * whose words were revised since loses none of them.
 */
export const retoldSchema = v.strictObject({
  gone: v.optional(v.array(v.number())),
  /** By name, a merge patch each. */
  changed: v.optional(v.array(v.tuple([v.number(), v.record(v.string(), v.unknown())]))),
  /** With their places among all. Checked with the scenario that they are put into. */
  added: v.optional(v.array(v.tuple([v.number(), v.custom<Stop>(isRecord)]))),
  /** The scenario's are taken without answers. */
  isForAudience: v.optional(v.literal(true)),
})
export type Retold = DeepReadonly<v.InferOutput<typeof retoldSchema>>

const secrets = ['note', 'because', 'right']

/** Stops, or what was changed of them, without what is only for whoever asks. */
export function withoutAnswers<T>(value: T): T
export function withoutAnswers(value: unknown): unknown {
  if (Array.isArray(value)) return value.map((item: unknown) => withoutAnswers(item))
  if (!isRecord(value)) return value
  const told = Object.entries(value).filter(([name]) => !secrets.includes(name))
  // A stop may come with a note, in the engine's sense.
  return Object.fromEntries(told.map(([name, part]) => [name, name === 'when' ? part : withoutAnswers(part)]))
}

export function retell(base: readonly Stop[], edit: Retold): readonly Stop[] {
  const patches = new Map(edit.changed)
  const stops = (edit.isForAudience ? withoutAnswers(base) : base)
    .filter((stop) => !edit.gone?.includes(nameOf(stop)))
    .map((stop) => mergePatch(stop, patches.get(nameOf(stop)) ?? {}) as Stop)
  for (const [place, stop] of edit.added ?? []) stops.splice(place, 0, stop)
  return stops
}

/** Undefined where it cannot be told so. */
export function retoldBetween(base: readonly Stop[], now: readonly Stop[]): Retold | undefined {
  const isForAudience = isUnanswered(now) && !isUnanswered(base)
  const left = isForAudience ? [...withoutAnswers(base)] : [...base]
  const pairs = now.map((stop) => {
    const same = left.findIndex(({ when }) => isSame(when, stop.when))
    const place = same < 0 ? left.findIndex(({ say }) => say === stop.say) : same
    return { stop, old: place < 0 ? undefined : left.splice(place, 1)[0] }
  })
  const gone = left.map(nameOf)
  const changed = pairs.flatMap(({ stop, old }) =>
    old && !isSame(old, stop) ? [[nameOf(old), patchBetween(old, stop)] as const] : [],
  )
  const added = pairs.flatMap(({ stop, old }, place) => (old ? [] : [[place, stop] as const]))
  const edit = {
    ...(gone.length > 0 && { gone }),
    ...(changed.length > 0 && { changed }),
    ...(added.length > 0 && { added }),
    ...(isForAudience && { isForAudience }),
  }
  return isSame(retell(base, edit), now) ? edit : undefined
}

const isUnanswered = (stops: readonly Stop[]): boolean => isSame(withoutAnswers(stops), stops)

const nameOf = ({ when }: Stop): number => crc16(strToU8(JSON.stringify(when)))

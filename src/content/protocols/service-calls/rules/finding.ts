import { msToMicros } from '../../../../core/engine/protocol.ts'
import type { Micros, Value } from '../../../../core/engine/protocol.ts'
import { services } from '../definitions.ts'
import type { Address, Decision, Event, On, Open, Service } from '../definitions.ts'

const { startTimerUntil } = services

/** Who has a directory is told there whom to ask, and believes it for a while without asking again. */

export function learnAddress(
  { disk, addresses }: Service,
  { request: { key }, round }: Open,
  node: Value,
  { mono, config }: Event,
): Required<Decision> {
  const isAddress = disk.part.directory !== null && round === 0
  if (!isAddress || config.ttlMs === 0 || typeof node !== 'string') return { patch: {}, effects: [] }
  const until = mono + msToMicros(config.ttlMs)
  return believe([...addresses.filter((each) => each.key !== key), { key, node, until }], mono)
}

const believe = (addresses: readonly Address[], mono: Micros): Required<Decision> => ({
  patch: { addresses },
  effects: addresses.length === 0 ? [] : [startTimerUntil('forget', firstEnd(addresses), mono)],
})

const firstEnd = (addresses: readonly Address[]): Micros => Math.min(...addresses.map(({ until }) => until))

/** Nobody has told it that an address is wrong: its time is over. */
export function forget({ addresses }: Service, { mono }: On<'forgetTimeout'>): Decision {
  // Set off before its time, it means the one that ends first.
  const due = Math.max(mono, firstEnd(addresses))
  return believe(
    addresses.filter(({ until }) => until > due),
    mono,
  )
}

import type { EngineEffect } from '../../../../core/engine/protocol.ts'
import { isWithin, vectorOf } from '../causality.ts'
import { compareStamps, later } from '../stamps.ts'
import type { Stamp } from '../stamps.ts'
import { isLogical, othersOf, register } from '../definitions.ts'
import type { Config, Decision, Disk, On, Server } from '../definitions.ts'
import { hasSeen, isSameVersion, orderText, pastOf, valueText } from '../versions.ts'
import type { Version } from '../versions.ts'

const { note, send, startTimer } = register

/** How writes come to all servers, and what each makes of those that it did not expect. */

export const begin = (_: Server, { config }: On<'start'>): Decision => ({
  effects: [startTimer('sync', config.syncEveryMs)],
})

/** Each write comes at once, and everything again now and then: it makes up for what was lost on the way. */
export function sendSync(server: Server, { config }: On<'syncTimeout'>): Decision {
  const held = Object.entries(server.disk.store).flatMap(([key, versions]) =>
    versions.map((version) => ({ key, version })),
  )
  const syncs = held.length === 0 ? [] : othersOf(server).map((id) => send(id, { type: 'sync', held }))
  return { effects: [...syncs, startTimer('sync', config.syncEveryMs)] }
}

export function takeIn(server: Server, { message, config }: On<'replicate'> | On<'sync'>): Decision {
  const arrived = message.type === 'sync' ? message.held : [message]
  let disk: Disk = server.disk
  const notes: EngineEffect[] = []
  for (const { key, version } of arrived) {
    const taken = take(disk, key, version, config)
    disk = taken.disk
    notes.push(...taken.effects)
  }
  return disk === server.disk ? { effects: notes } : { patch: { disk }, effects: notes }
}

export interface Taken {
  readonly disk: Disk
  readonly fit: Fit
  readonly effects: readonly EngineEffect[]
}

export function take(disk: Disk, key: string, incoming: Version, config: Config): Taken {
  const held = disk.store[key] ?? []
  const merged = merge(held, incoming, config)
  const store = isSameList(merged.versions, held) ? disk.store : { ...disk.store, [key]: merged.versions }
  const stocked = store === disk.store ? disk : { ...disk, store }
  return {
    disk: learnt(stocked, incoming.stamp, config),
    fit: merged.fit,
    effects: comparison(key, incoming, held, merged, config),
  }
}

const isSameList = (a: readonly Version[], b: readonly Version[]): boolean =>
  a.length === b.length && a.every((version, place) => version === b[place])

/** The disk after a stamp has arrived: clocks on the wall do not learn. */
const learnt = (disk: Disk, stamp: Stamp, config: Config): Disk => {
  if (!isLogical(config) || !config.rules['learn-from-messages']) return disk
  const last = later(disk.last, stamp)
  return last === disk.last ? disk : { ...disk, last }
}

// ---------------------------------------------------------------- which is the newer one

/** How an arriving version stands to those that are held. `beside`: some of them are concurrent with it. */
export type Fit = 'same' | 'newer' | 'older' | 'tieWon' | 'tieLost' | 'beside' | 'forced'

export interface Merged {
  readonly versions: readonly Version[]
  readonly fit: Fit
  /** The one held that decided it. */
  readonly against?: Version
}

/** What a server holds of a key once `incoming` has come. */
export function merge(held: readonly Version[], incoming: Version, config: Config): Merged {
  const known = held.find((version) => isSameVersion(version, incoming))
  if (known) return { versions: held, fit: 'same', against: known }
  const [first] = held
  if (first === undefined) return { versions: [incoming], fit: 'newer' }
  if (!config.rules['newest-wins']) return { versions: [incoming], fit: 'forced', against: first }
  return config.order === 'version vector'
    ? mergeSiblings(held, incoming, config)
    : lastWriteWins(held, incoming, config)
}

/** Keeps one: that with the higher stamp. */
function lastWriteWins(held: readonly Version[], incoming: Version, config: Config): Merged {
  const best = held.reduce((a, b) => (wins(b, a, config) ? b : a))
  const order = compareStamps(incoming.stamp, best.stamp)
  const won = wins(incoming, best, config)
  const fit = order === 0 ? (won ? 'tieWon' : 'tieLost') : won ? 'newer' : 'older'
  return { versions: [won ? incoming : best], fit, against: best }
}

function wins(incoming: Version, held: Version, { ties }: Config): boolean {
  const order = compareStamps(incoming.stamp, held.stamp)
  if (order !== 0) return order > 0
  switch (ties) {
    case 'keep':
      return false
    case 'take':
      return true
    case 'value':
      return valueText(incoming.value) > valueText(held.value) || isLuckier(incoming, held, true)
    case 'lot':
      return isLuckier(incoming, held, false)
  }
}

/** Of equal values it does not matter which is held, as long as all hold the same. */
const isLuckier = (a: Version, b: Version, onlyIfEqual: boolean): boolean =>
  (!onlyIfEqual || valueText(a.value) === valueText(b.value)) && (a.lot > b.lot || (a.lot === b.lot && a.op > b.op))

/** Keeps all that nobody who wrote another had seen (Dynamo, §4.4), in an order that all servers share. */
function mergeSiblings(held: readonly Version[], incoming: Version, config: Config): Merged {
  const above = held.find((version) => supersedes(version, incoming, config))
  if (above) return { versions: held, fit: 'older', against: above }
  const rest = held.filter((version) => !supersedes(incoming, version, config))
  const versions = [...rest, incoming].toSorted((a, b) => (dotText(a) < dotText(b) ? -1 : 1))
  const against = rest[0] ?? held[0]
  return { versions, fit: rest.length > 0 ? 'beside' : 'newer', ...(against && { against }) }
}

/** `dots` off: as plain vectors tell, in which a server's second write seems to follow its first. */
const supersedes = (a: Version, b: Version, config: Config): boolean =>
  config.rules['dots'] ? hasSeen(a, b) : isWithin(vectorOf(pastOf(b)), vectorOf(pastOf(a)))

const dotText = ({ by, stamp, op }: Version): string => `${by} ${stamp.time} ${op}`

// ---------------------------------------------------------------- what is told of it

/** The values of the notes in which two versions are compared. */
export const compared = (key: string, incoming: Version, held: Version) => ({
  what: spoken(key, incoming),
  stamp: orderText(incoming),
  held: spoken(key, held),
  heldStamp: orderText(held),
})

export const spoken = (key: string, { value }: Version): string => `${key} = ${valueText(value)}`

function comparison(
  key: string,
  incoming: Version,
  held: readonly Version[],
  { fit, against, versions }: Merged,
  config: Config,
): readonly EngineEffect[] {
  if (against === undefined) return []
  const values = compared(key, incoming, against)
  const isVector = config.order === 'version vector'
  switch (fit) {
    case 'same':
      return []
    case 'newer':
      return [isVector ? tellSuperseded(key, incoming, held, versions) : note('replaces', values)]
    case 'older':
      if (!isVector) return [note('drops', values, 'routine')]
      return [note(hasSeen(against, incoming) ? 'superseded' : 'seemsOlder', values, 'routine')]
    case 'tieWon':
    case 'tieLost':
      return [note(tieNote(fit, config, values.what === values.held), values)]
    case 'beside':
      return [note('keepsBoth', values)]
    case 'forced':
      return [note('takesLast', values)]
  }
}

/** All that the new version replaces, in one sentence. Without dots a vector may say that it was seen where it was not. */
function tellSuperseded(
  key: string,
  incoming: Version,
  held: readonly Version[],
  kept: readonly Version[],
): EngineEffect {
  const gone = held.filter((version) => !kept.includes(version))
  const isSeen = gone.every((version) => hasSeen(incoming, version))
  return note(isSeen ? 'supersedes' : 'seemsNewer', {
    what: spoken(key, incoming),
    stamp: orderText(incoming),
    gone: gone.map((version) => `${spoken(key, version)} ${orderText(version)}`).join(' and '),
  })
}

/** Of equal values a lot decides, whatever the rule is. */
function tieNote(fit: 'tieWon' | 'tieLost', { ties }: Config, isEqual: boolean) {
  switch (isEqual && ties === 'value' ? 'lot' : ties) {
    case 'keep':
      return 'tieKeeps'
    case 'take':
      return 'tieTakes'
    case 'value':
      return fit === 'tieWon' ? 'tieByValueWon' : 'tieByValueLost'
    case 'lot':
      return fit === 'tieWon' ? 'tieByLotWon' : 'tieByLotLost'
  }
}

import { msToMicros } from '../../../core/engine/protocol.ts'
import type { EngineEffect, NodeId } from '../../../core/engine/protocol.ts'
import { scaleToInteger, drawUniform } from '../../../core/engine/random.ts'
import { epidemic } from './definitions.ts'
import type { Decision, Event, On, Rumour, Site } from './definitions.ts'

const { note, send, startTimerUntil } = epidemic

// ---------------------------------------------------------------- cycles

/** On a clock that drifts, rounding may end a timer just before the cycle that it was set for. */
const EARLY_US = 10

/** Sites whose clocks agree begin their cycles together, as in the paper's simulations. */
function awaitCycle({ type, mono, config }: Event): EngineEffect {
  const cycleUs = msToMicros(config.cycleMs)
  const now = type === 'cycleTimeout' ? mono + EARLY_US : mono
  return startTimerUntil('cycle', (Math.floor(now / cycleUs) + 1) * cycleUs, mono)
}

/** Who only pushes is silent until it has something to share. */
export const begin = (_site: Site, event: On<'start'>): Decision =>
  event.config.exchange === 'pull' ? { effects: [awaitCycle(event)] } : {}

export const isInfective = ({ hot }: Site): boolean => hot.length > 0

/** Once a cycle: it loses interest in what has been of no use, and calls one other site. */
export function cycle(site: Site, event: On<'cycleTimeout'>): Decision {
  const { config } = event
  const weighed = site.hot.map((rumour) => weigh(rumour, event))
  const hot = weighed.flatMap(({ kept }) => kept ?? [])
  const told = weighed.flatMap(({ why }) => why ?? [])
  const patch = weighed.length > 0 ? { hot } : {}
  if (config.exchange === 'push' && hot.length === 0) return { patch, effects: told }
  const call = callOf({ ...site, hot }, event)
  return {
    patch: { ...patch, ...call.patch },
    effects: [...told, ...(call.effects ?? []), awaitCycle(event)],
  }
}

/** Any other site is as likely. */
function callOf(site: Site, { config, random }: On<'cycleTimeout'>): Decision {
  const { self, members } = site
  if (members.length < 2) return {}
  const drawn = members[scaleToInteger(drawUniform(random(), 'partner'), 0, members.length - 2)] ?? self
  const partner = drawn === self ? (members.at(-1) ?? self) : drawn
  return config.exchange === 'push' ? shareWith(site, partner) : { effects: [send(partner, { type: 'pull' })] }
}

// ---------------------------------------------------------------- §1.4 blind or with feedback, counter or coin

interface Weighed {
  readonly kept?: Rumour
  readonly why?: EngineEffect
}

/** At the end of a cycle. The footnote of Table 3: if any recipient needed it the counter is reset, if none did it goes up by one. */
function weigh(rumour: Rumour, { config, random }: On<'cycleTimeout'>): Weighed {
  const { name, isNew, feedback } = rumour
  const next = { ...rumour, isNew: false, feedback: null }
  if (isNew || config.losesInterest === 'never') return { kept: next }
  if (config.feedback && feedback === null) return { kept: next }
  if (config.feedback && feedback === 'needed') return { kept: { ...next, counter: 0 } }
  if (config.losesInterest === 'coin') {
    const isLost = drawUniform(random(), `coin ${name}`) * config.k < 1
    return isLost ? { why: note('tossedOut', { name }) } : { kept: next }
  }
  const counter = rumour.counter + 1
  return counter >= config.k ? { why: note('countedOut', { name, counter }) } : { kept: { ...next, counter } }
}

export function hearFeedback({ hot }: Site, { message: { needed, needless } }: On<'feedback'>): Decision {
  const withFeedback = (rumour: Rumour): Rumour => {
    if (needed.includes(rumour.name)) return { ...rumour, feedback: 'needed' }
    return needless.includes(rumour.name) ? { ...rumour, feedback: rumour.feedback ?? 'needless' } : rumour
  }
  return { patch: { hot: hot.map(withFeedback) } }
}

// ---------------------------------------------------------------- §1.4 push and pull

function shareWith({ hot, sent }: Site, to: NodeId): Decision {
  const names = hot.flatMap(({ name, isNew }) => (isNew ? [] : [name]))
  if (names.length === 0) return {}
  return { patch: { sent: sent + names.length }, effects: [send(to, { type: 'share', names })] }
}

export const answerPull = (site: Site, { from }: On<'pull'>): Decision => shareWith(site, from)

/** All calls of one cycle count as made at once: of two that bring the same news, both were needed. */
export function hearRumours(site: Site, event: On<'share'>): Decision {
  const { from, message, config } = event
  const { patch, effects = [] } = learn(site, message.names, event, (name) => note('hears', { from, name }))
  if (!config.feedback) return { ...(patch && { patch }), effects }
  const isNeeded = (name: string): boolean =>
    !site.disk.known.includes(name) || site.hot.some((rumour) => rumour.name === name && rumour.isNew)
  const needed = message.names.filter(isNeeded)
  const needless = message.names.filter((name) => !needed.includes(name))
  return {
    ...(patch && { patch }),
    effects: [...effects, send(from, { type: 'feedback', needed, needless })],
  }
}

/** What it did not know it writes down, and is infective with. */
function learn(
  { disk, hot }: Site,
  names: readonly string[],
  event: Event,
  tell: (name: string) => EngineEffect,
): Decision {
  const news = names.filter((name) => !disk.known.includes(name))
  if (news.length === 0) return {}
  const rumours = news.map((name): Rumour => ({ name, isNew: true, feedback: null, counter: 0 }))
  return {
    patch: { disk: { known: [...disk.known, ...news] }, hot: [...hot, ...rumours] },
    effects: [...news.map(tell), ...(hot.length === 0 ? [awaitCycle(event)] : [])],
  }
}

// ---------------------------------------------------------------- where rumours come from

const planted = (site: Site, name: string | undefined, event: Event): Decision =>
  learn(site, [name ?? 'news'], event, (each) => note('planted', { name: each }))

export const plant = (site: Site, event: On<'op'>): Decision => planted(site, event.op.key, event)

/** OK says that this site knows it, and nothing of any other. */
export function serve(site: Site, event: On<'request'>): Decision {
  const { from, message } = event
  const { patch = {}, effects = [] } = planted(site, message.key, event)
  return { patch, effects: [...effects, send(from, { type: 'response', id: message.id, outcome: 'ok' })] }
}

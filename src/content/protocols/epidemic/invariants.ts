import { msToMicros } from '../../../core/engine/protocol.ts'
import type { Metric, Micros } from '../../../core/engine/protocol.ts'
import type { Config, Site } from './definitions.ts'

/** §1.4: an epidemic is judged by residue, traffic and delay. Nothing is promised: a rumour may die out before all have heard it. */

/** Of all rumours together. */
interface Epidemics {
  readonly sites: number
  /** When each rumour came into the world. */
  readonly plantedAt: readonly (readonly [name: string, at: Micros])[]
  /** Pairs of a site and a rumour that it knows now, and that it is sharing now. */
  readonly known: number
  readonly hot: number
  readonly sent: number
  /** How often a site has learnt of a rumour, and after how many cycles: in all, and at most. */
  readonly heard: number
  readonly cycles: number
  readonly cyclesMost: number
}

const NONE = { plantedAt: [], known: 0, hot: 0, sent: 0, heard: 0, cycles: 0, cyclesMost: 0 }

function withHeard(h: Epidemics, name: string, at: Micros, cycle: Micros): Epidemics {
  const since = h.plantedAt.find(([each]) => each === name)?.[1]
  const cycles = (at - (since ?? at)) / cycle
  return {
    ...h,
    plantedAt: since === undefined ? [...h.plantedAt, [name, at]] : h.plantedAt,
    heard: h.heard + 1,
    cycles: h.cycles + cycles,
    cyclesMost: Math.max(h.cyclesMost, cycles),
  }
}

const pairsOf = ({ sites, plantedAt }: Epidemics): number => sites * plantedAt.length

/** Somebody has not heard, and somebody is still sharing. */
const isSpreading = (h: Epidemics): boolean => h.hot > 0 && h.known < pairsOf(h)

/** `read` is asked once there is a rumour; `soFar`, if that is not yet the last word, gives the least that it can come to. */
const ofEpidemics = (
  id: string,
  title: string,
  unit: string,
  read: (h: Epidemics) => number,
  soFar: (h: Epidemics) => number | null,
): Metric<Epidemics, Site> => ({
  id,
  title,
  unit,
  start: (sites) => ({ ...NONE, sites: sites.length }),
  step(h, { at }, { context: was }, { context: is }, config) {
    const known = is.disk.known.length - was.disk.known.length
    const hot = is.hot.length - was.hot.length
    // A crash takes the count, not what was sent.
    const sent = Math.max(0, is.sent - was.sent)
    if (known === 0 && hot === 0 && sent === 0) return h
    const cycle = msToMicros((config as Config).cycleMs)
    return is.disk.known.slice(was.disk.known.length).reduce((now, name) => withHeard(now, name, at, cycle), {
      ...h,
      known: h.known + known,
      hot: h.hot + hot,
      sent: h.sent + sent,
    })
  },
  value: (h) => (h.heard === 0 ? null : read(h)),
  lowerBound: soFar,
})

const trafficOf = (h: Epidemics): number => h.sent / pairsOf(h)
const meanDelayOf = ({ cycles, heard }: Epidemics): number => cycles / heard

export const measures = [
  ofEpidemics(
    'residuePct',
    'Sites that have not heard a rumour, %',
    '%',
    (h) => (100 * (pairsOf(h) - h.known)) / pairsOf(h),
    (h) => (isSpreading(h) ? 0 : null),
  ),
  ofEpidemics('traffic', 'Times that a site has sent a rumour, on average', 'updates', trafficOf, (h) =>
    h.hot > 0 ? trafficOf(h) : null,
  ),
  ofEpidemics('meanDelayCycles', 'Cycles until a site heard a rumour, on average', 'cycles', meanDelayOf, (h) =>
    isSpreading(h) ? 0 : null,
  ),
  ofEpidemics(
    'lastDelayCycles',
    'Cycles until a site heard a rumour, at most',
    'cycles',
    ({ cyclesMost }) => cyclesMost,
    (h) => (isSpreading(h) ? h.cyclesMost : null),
  ),
]

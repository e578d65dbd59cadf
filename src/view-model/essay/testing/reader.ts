import { msToMicros } from '../../../core/engine/protocol.ts'
import type { OperationRecord } from '../../../core/engine/world.ts'
import type { UntimedIntervention } from '../../../runtime/player/player.ts'
import { Run } from '../../../runtime/run.ts'
import type { Figure, Setting } from '../figure.ts'
import { endOf } from '../play.ts'
import { readingsOf, type Reading, type Seen } from '../metrics.ts'
import { momentOf, numberAt, scenarioOf } from '../figure-scenario.ts'
import { sentenceAt } from '../sentence.ts'
import type { Ground } from '../table.ts'

/** Somebody before a figure, at one moment of its run. Whatever they do gives another reader, so that orders of acts can branch. */
export class Reader {
  readonly seen: Seen

  private constructor(seen: Omit<Seen, 'moment'>, at: number) {
    seen.run.timeline.advanceTo(at)
    this.seen = { ...seen, moment: seen.run.timeline.momentAt(at) }
  }

  /** Where a live figure begins, or a whole one ends. */
  static of(figure: Figure, { origin, protocol }: Ground, setting: Setting = {}): Reader {
    const scenario = scenarioOf(figure, origin, setting)
    const run = Run.create(scenario, protocol)
    return new Reader({ figure, setting, run }, figure.runs === 'live' ? momentOf(figure, scenario) : endOf(run).at)
  }

  waits(ms: number): Reader {
    return new Reader(this.seen, Math.min(this.seen.moment.at + msToMicros(ms), this.seen.run.plan.endsAt))
  }

  /** One of the figure's acts by its name, or a touch of one's own. */
  does(act: string | UntimedIntervention): Reader {
    const { figure, run, moment } = this.seen
    const lines = typeof act === 'string' ? figure.acts[act] : [act]
    if (!lines) throw new Error(`The figure ${figure.name} has no such act.`)
    const acted = lines.reduce((before, line) => before.intervene(moment, { ...line, atMs: 0 }), run)
    return new Reader({ ...this.seen, run: acted }, moment.at)
  }

  reads(name: string): Reading {
    return readingsOf(this.seen)(name)
  }

  /** Throws where there is no number. */
  count(name: string): number {
    const value = this.reads(name)
    if (typeof value !== 'number') throw new Error(`${name} of ${this.seen.figure.name} is ${value}.`)
    return value
  }

  /** The number that stands at a path of its scenario. */
  given(path: string): number {
    return numberAt(this.seen.run.plan.scenario, path)
  }

  /** All requests so far, in the order in which they were made. */
  get requests(): readonly OperationRecord[] {
    return this.seen.run.timeline.worldAt(this.seen.moment).operations
  }

  get sentence(): string {
    const { figure, setting, run, moment } = this.seen
    const { lead, rest } = sentenceAt(figure, setting, run, moment)
    return lead + rest
  }
}

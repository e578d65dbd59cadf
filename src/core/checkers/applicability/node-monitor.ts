import { formatClockSpeed, isClockSpeed } from '#lib/clock-speed.ts'
import { countWithNoun } from '#lib/format-text.ts'
import type { Intervention } from '#core/engine/faults/interventions.ts'
import { microsToMs, type NodeId } from '#core/engine/protocol.ts'
import { isUnscriptedCrash, type TraceEvent } from '#core/engine/trace.ts'
import { formatMicrosAsMs } from '../verdict-text.ts'
import { isDown, isTraitor, tolerates, type Horizon, type RunFacts } from './departures.ts'

const START: Horizon = { at: 0, step: 0 }

/** Finds the crashes, restarts, pauses, clocks, disks and traitors that the model does not allow. */
export class NodeMonitor {
  private readonly facts: RunFacts
  private readonly lastSteps = new Map<NodeId, number>()
  private readonly offsetsMs = new Map<NodeId, number>()
  private readonly driftsPpm = new Map<NodeId, number>()
  private readonly removed = new Set<NodeId>()
  /** The nodes that have data on disk, that skip fsync, and that have written without it. */
  private readonly withData = new Set<NodeId>()
  private readonly withoutFsync = new Set<NodeId>()
  private readonly unsynced = new Set<NodeId>()

  constructor(facts: RunFacts) {
    this.facts = facts
    for (const { id, offset, driftPpm, disk } of facts.plan.nodes) {
      if (disk !== undefined) this.withData.add(id)
      if (disk !== undefined && facts.servers.has(id))
        facts.departures.push({
          ...START,
          kind: 'start',
          breaks: 'start',
          text: `the setup chose the contents of ${id}’s disk`,
        })
      this.checkOffset(START, id, microsToMs(offset))
      this.checkDrift(START, id, driftPpm)
    }
  }

  add(event: TraceEvent): void {
    const { model, servers, outages, plan, protocol } = this.facts
    if (event.kind === 'script') {
      const intervention = plan.script[event.line]
      if (event.applied && intervention) this.addIntervention(event, intervention, event.nodes[0] ?? '')
      return
    }
    const { node } = event
    if (event.kind === 'send' || event.kind === 'deliver') this.lastSteps.set(node, event.step)
    else if (event.kind === 'persist') {
      this.withData.add(node)
      if (this.withoutFsync.has(node)) this.unsynced.add(node)
      else this.unsynced.delete(node)
    } else if (event.kind === 'timer' && event.forced && servers.has(node) && !this.mayTimersFireEarly()) {
      const name = protocol.idLabels?.timers?.[event.name] ?? event.name
      this.report(event, 'timeout', node, `${node}’s ${name} timer fired early`)
    } else if (isUnscriptedCrash(event)) this.addCrash(event, node, 'crashed')
    else if (event.kind === 'note' && event.note === 'notStored' && !tolerates(model, 'diskFull'))
      this.report(event, 'diskFull', node, `${node} could not write to its full disk`)
    else if (event.kind === 'start' && isDown(this.facts, node) && !this.removed.has(node)) {
      for (const outage of outages.get(node)?.slice(-1) ?? []) outage.endsAt = event.at
      if (!tolerates(model, 'restart')) this.report(event, 'restart', node, `${node} restarted`)
    }
  }

  private addIntervention(event: Horizon, entry: Intervention, node: NodeId): void {
    const { model, servers, byzantineSince, protocol } = this.facts
    const isServer = servers.has(node)
    if (entry.do === 'crash') this.addCrash(event, node, 'crashed')
    else if (entry.do === 'wipe') {
      if (this.withData.delete(node)) this.reportDataLoss(event, node, `lost its disk`, tolerates(model, 'wipe'))
      this.unsynced.delete(node)
      this.addCrash(event, node, 'crashed')
    } else if (entry.do === 'remove') {
      this.addCrash(event, node, 'was removed')
      this.removed.add(node)
      if (this.withData.delete(node)) this.reportDataLoss(event, node, `was removed with its disk`, true)
    } else if (entry.do === 'add' && protocol.admitsServers === 'all') this.removed.delete(node)
    else if (entry.do === 'noFsync') this.withoutFsync[entry.on ? 'add' : 'delete'](node)
    else if (entry.do === 'skew') this.checkOffset(event, node, entry.offsetMs)
    else if (entry.do === 'drift') this.checkDrift(event, node, entry.driftPpm)
    else if (entry.do === 'set') {
      for (const [id, offsetMs] of this.offsetsMs) this.checkOffset(event, id, offsetMs)
      for (const [id, driftPpm] of this.driftsPpm) this.checkDrift(event, id, driftPpm)
    } else if (entry.do === 'pause' && isServer && !tolerates(model, 'pause'))
      this.report(event, 'pause', node, `${node} was paused`)
    else if (entry.do === 'slow' && entry.delayMs > 0 && isServer && !tolerates(model, 'slow'))
      this.report(event, 'slow', node, `${node} was slowed down`)
    else if (entry.do === 'byzantine' && !byzantineSince.has(node)) {
      byzantineSince.set(node, event.at)
      if (tolerates(model, 'byzantine')) this.checkFaultyNodes(event, node, 'became Byzantine')
      else this.report(event, 'byzantine', node, `${node} became Byzantine`)
    }
  }

  private report({ at, step }: Horizon, kind: string, node: NodeId, what: string, consequence = ''): void {
    const { facts } = this
    const text = `${what} at ${formatMicrosAsMs(at)}${consequence}`
    const isExcused = (until: number) => kind !== 'faulty' && isTraitor(facts, node, until)
    facts.departures.push({ kind, at, step, text, isExcused })
  }

  /** A node that may not restart never needs its disk again, so only the data is lost. */
  private reportDataLoss({ at, step }: Horizon, node: NodeId, what: string, isTolerated: boolean): void {
    const { model, departures, outages } = this.facts
    const downSince = isDown(this.facts, node) ? outages.get(node)?.at(-1)?.at : undefined
    const breaks = isTolerated || !tolerates(model, 'restart') ? 'durability' : undefined
    departures.push({
      kind: breaks ?? 'disk',
      at,
      step,
      text: `${node} ${what} at ${formatMicrosAsMs(at)}`,
      breaks,
      downSince,
    })
  }

  /** A timer that fires early cannot be told from a fast clock. */
  private mayTimersFireEarly(): boolean {
    const { model } = this.facts
    return tolerates(model, 'timeout') || (tolerates(model, 'drift') && model.maxDriftPpm === undefined)
  }

  /** Returns the largest error of this kind that the model allows for a node's clock. */
  private getClockBound(node: NodeId, kind: 'skew' | 'drift'): number {
    const { model, servers, protocol, config } = this.facts
    if (!servers.has(node) && !protocol.clientClockFaults?.(config).includes(kind)) return Infinity
    return tolerates(model, kind) ? ((kind === 'skew' ? model.maxSkewMs : model.maxDriftPpm) ?? Infinity) : 0
  }

  private checkOffset(event: Horizon, node: NodeId, offsetMs: number): void {
    this.offsetsMs.set(node, offsetMs)
    const maxMs = this.getClockBound(node, 'skew')
    if (Math.abs(offsetMs) <= maxMs) return
    const what = `${node}’s clock was ${Math.abs(offsetMs)} ms ${offsetMs > 0 ? 'ahead' : 'behind'}`
    this.report(event, 'skew', node, what, maxMs > 0 ? `, but the bound is ${maxMs} ms` : '')
  }

  private checkDrift(event: Horizon, node: NodeId, driftPpm: number): void {
    this.driftsPpm.set(node, driftPpm)
    const maxPpm = this.getClockBound(node, 'drift')
    if (Math.abs(driftPpm) <= maxPpm) return
    const [how, bound] = isClockSpeed(driftPpm)
      ? [`ran at ${formatClockSpeed(driftPpm)} speed`, `a drift of ${Number((maxPpm / 10_000).toPrecision(3))}%`]
      : [`drifted by ${driftPpm} ppm`, `${maxPpm} ppm`]
    this.report(event, 'drift', node, `${node}’s clock ${how}`, maxPpm > 0 ? `, but the bound is ${bound}` : '')
  }

  private addCrash(event: Horizon, node: NodeId, verb: string): void {
    const { facts } = this
    const { model, servers, outages } = facts
    if (this.unsynced.delete(node))
      this.reportDataLoss(event, node, `lost writes that it had not synced to disk`, tolerates(model, 'noFsync'))
    if (!servers.has(node) || isDown(facts, node)) return
    const outage = { at: event.at, endsAt: Infinity, lastStep: this.lastSteps.get(node) ?? 0 }
    outages.set(node, [...(outages.get(node) ?? []), outage])
    if (!tolerates(model, 'crash')) return this.report(event, 'crash', node, `${node} ${verb}`)
    this.checkFaultyNodes(event, node, verb)
    const mayRestart = tolerates(model, 'restart')
    const count = mayRestart ? [...outages.keys()].filter((id) => isDown(facts, id)).length : outages.size
    const { maxCrashes = Infinity } = model
    const excess =
      maxCrashes === 0
        ? ', but no node may'
        : `, so ${count} nodes crashed${mayRestart ? ' at once' : ''}, but at most ${maxCrashes} may`
    if (count > maxCrashes) this.report(event, 'faulty', node, `${node} ${verb}`, excess)
  }

  private checkFaultyNodes(event: Horizon, node: NodeId, verb: string): void {
    const { model, servers, outages, byzantineSince } = this.facts
    const { hashPowerPct, maxFaulty = Infinity } = model
    const faulty = [...servers].flatMap((id, i) => (outages.has(id) || byzantineSince.has(id) ? i : []))
    const pct = faulty.reduce((sum, i) => sum + (hashPowerPct?.[i] ?? 0), 0)
    const count = `${countWithNoun(faulty.length, 'node')} ${faulty.length === 1 ? 'is' : 'are'}`
    const excess = hashPowerPct
      ? pct > 49.999 && `faulty nodes have ${Math.round(pct)}% of the hash power`
      : faulty.length > maxFaulty && `${count} faulty, but the algorithm tolerates ${maxFaulty || 'none'}`
    if (excess) this.report(event, 'faulty', node, `${node} ${verb}`, `, so ${excess}`)
  }
}

import { isLifecycleIntervention, getEditInterventions, type UserEdit } from '../../../core/engine/user-edits.ts'
import { msToMicros, type Micros } from '../../../core/engine/protocol.ts'
import type { Intervention } from '../../../core/engine/interventions.ts'
import type { Plan } from '../../../core/engine/plan.ts'
import type { Moment, Timeline } from '../../../core/engine/timeline.ts'
import { calledOf, listOf, timeText } from '../../scene/display-names.ts'
import { countText } from './phrases.ts'
import { describeIntervention, describeInterventions, knobName, settingText } from '../../scene/intervention-labels.ts'
import type { Run } from '../../../runtime/run.ts'
import { strings } from './describe-action-strings.ts'
import { lastingIn, splitsIn, togetherAt } from '../../scene/fault-intervals.ts'

/** What somebody did, and until when it was so, as far as that is over. `isSent`: it came with the run, and whoever reads it did nothing. */
export function didTextAt(act: UserEdit, run: Run, moment: Moment, isSent = false): string {
  const did = isSent
    ? strings.sent({ act: describeInterventions(getEditInterventions(act), run.plan) })
    : didText(act, run.plan, moment.at)
  const end = endedAt(run, act, moment)
  return end === undefined ? did : strings.thatLasted({ did, time: timeText(end, run.plan) })
}

/** What somebody did, as it is told to them. */
export function didText(act: UserEdit, plan: Plan, at: Micros = msToMicros(act.intervention.atMs)): string {
  const { intervention: line, isRemoved: isTakenAway } = act
  if (isTakenAway) return strings.tookBack({ act: describeInterventions(getEditInterventions(act), plan) })
  const nodes = getEditInterventions(act).flatMap((each) =>
    isLifecycleIntervention(each) ? calledOf(plan, each.node) : [],
  )
  const who = { node: listOf([...new Set(nodes)]) }
  switch (line.do) {
    case 'crash':
      return strings.killed(who)
    case 'restart':
      return strings.started(who)
    case 'pause':
      return strings.paused(who)
    case 'resume':
      return strings.woke(who)
    case 'wipe':
      return strings.wiped({ ...who, count: new Set(nodes).size })
    case 'skew': {
      const node = calledOf(plan, line.node)
      const next = plan.script.find((each) => isSkewOf(each, line.node) && each.atMs > line.atMs)
      return next && at < msToMicros(next.atMs)
        ? strings.skewedUntil({ node, time: timeText(msToMicros(next.atMs), plan) })
        : strings.skewed({ node })
    }
    case 'partition':
      return strings.cutNetwork()
    case 'heal':
      if (line.partitionOnly) return strings.healedPartition()
      if (line.from && line.to && !line.all) return linksText(act, plan, 'healedLink', 'healedMany')
      return line.from || line.to || line.all
        ? strings.did({ act: describeIntervention(line, plan) })
        : strings.healed()
    case 'cut':
      return line.oneWay || line.type
        ? strings.did({ act: describeIntervention(line, plan) })
        : linksText(act, plan, 'cut', 'cutMany')
    case 'drop':
      // The next one may never be sent.
      if (line.sentAtMs === undefined) return strings.did({ act: describeIntervention(line, plan) })
      return strings.dropped({ from: calledOf(plan, line.from), to: calledOf(plan, line.to) })
    case 'set': {
      const knob = plan.protocol.knobs[line.knob ?? '']
      if (!knob) return strings.did({ act: describeIntervention(line, plan) })
      return strings.set({ knob: knobName(knob), value: settingText(knob, line.value) })
    }
    default:
      return strings.did({ act: describeIntervention(line, plan) })
  }
}

/** Between whom, where one of them stands at the end of every link. */
function linksText(act: UserEdit, plan: Plan, between: 'cut' | 'healedLink', many: 'cutMany' | 'healedMany'): string {
  const ends = getEditInterventions(act).flatMap((line) =>
    'from' in line && line.from !== undefined && line.to !== undefined ? [[line.from, line.to]] : [],
  )
  const keys = ends.map((link) => link.toSorted().join())
  const links = ends.filter((_, place) => keys.indexOf(keys[place] ?? '') === place)
  const one = links[0]?.find((end) => links.every((link) => link.includes(end)))
  if (one === undefined) return strings[many]({ count: countText(links.length) })
  const others = links.flatMap((link) => link.filter((end) => end !== one))
  return strings[between]({ from: calledOf(plan, one), to: listOf(others.map((end) => calledOf(plan, end))) })
}

const isSkewOf = (line: Intervention, node: string): boolean => line.do === 'skew' && line.node === node

/** When the story, another act, or time had undone what somebody did; undefined: it is still so, or was never. */
function endedAt({ plan, timeline }: Run, act: UserEdit, moment: Moment): Micros | undefined {
  const states = timeline.worldAt(moment).script
  const isDone = (line: Intervention) => states[plan.script.indexOf(line)]?.state === 'applied'
  if (act.isRemoved || !isDone(act.intervention)) return undefined
  const isCut =
    act.intervention.do === 'partition' || (act.intervention.do === 'cut' && act.intervention.type === undefined)
  if (isCut) return healedAt(timeline, act, moment)
  const end = plan.script.find(
    (line) =>
      line.atMs > act.intervention.atMs &&
      isDone(line) &&
      getEditInterventions(act).every((each) => isEndOf(each, line)),
  )
  return end && msToMicros(end.atMs)
}

function healedAt(timeline: Timeline, act: UserEdit, moment: Moment): Micros | undefined {
  const splits = splitsIn(lastingIn(timeline, timeline.traceCount(moment)))
  const own = splits.filter(({ line }) => line && getEditInterventions(act).includes(line))
  const at = own.length === 0 ? Infinity : togetherAt(own, splits)
  return at <= moment.at ? at : undefined
}

function isEndOf(done: Intervention, line: Intervention): boolean {
  switch (done.do) {
    case 'crash':
      return isWhole(line) || isOf(done.node, line, ['restart', 'remove'])
    case 'pause':
      return isWhole(line) || isOf(done.node, line, ['resume', 'crash', 'remove'])
    case 'restart':
    case 'resume':
      return isOf(done.node, line, ['pause', 'crash', 'remove'])
    case 'skew':
      return isOf(done.node, line, ['skew'])
    case 'cut': {
      const ends = [undefined, done.from, done.to]
      return line.do === 'heal' && !line.partitionOnly && ends.includes(line.from) && ends.includes(line.to)
    }
    default:
      return false
  }
}

const isWhole = (line: Intervention): boolean => line.do === 'heal' && line.all === true

const isOf = (node: string, line: Intervention, kinds: readonly Intervention['do'][]): boolean =>
  kinds.includes(line.do) && 'node' in line && line.node === node

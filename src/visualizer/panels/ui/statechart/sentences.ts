/** The statechart in words. A text between asterisks is bold. */
import { joinWithAnd } from '#engine/lib/format-text.ts'
import { transitionExitsState } from '#visualizer/scene/statechart/handled-events.ts'
import {
  formatTransitionTrigger,
  getStateAndAncestors,
  type StatechartModel,
  type StatechartState,
  type StatechartTransition,
} from '#visualizer/scene/statechart/model.ts'
import { joinWithCommas } from '#visualizer/scene/text/format.ts'
import type { StatechartStatus } from './status.ts'

type Position = Pick<StatechartStatus, 'name' | 'up' | 'activeStates' | 'enteredStates' | 'change'>

export function describeState(position: Position, chart: StatechartModel): string {
  const { name, up, activeStates, enteredStates, change } = position
  if (up === 'down') return `*${name} has crashed*. A restart begins in the initial state.`

  const format = (ids: readonly string[]) => joinWithAnd(ids.map((id) => formatActiveState(chart, id)))
  const leaves = chart.states.flatMap(({ id, children }) =>
    children.length === 0 && activeStates.includes(id) ? id : [],
  )
  const states = leaves.length === 0 ? '' : ` in ${leaves.length > 1 ? 'states' : 'state'} ${format(leaves)}`

  if (up === 'paused') return `${name} is *paused*${states} and handles no events.`
  if (chart.states.length <= 1) return `${name} has only one state. Events change its variables.`
  if (!change) return `${name} is${states}.`
  if (change.isStart) return `${name} started${states} at ${change.at}.`

  const others = leaves.filter((id) => !enteredStates.includes(id))
  const entry = `${name} entered ${format(enteredStates)} at ${change.at} on *${change.event}*.`
  return others.length > 0 ? `${entry} It is also in ${format(others)}.` : entry
}

/** Formats nested states, outermost first, and then their region: `*candidate, dry run*`, `*leader* (role)`. */
function formatActiveState(chart: StatechartModel, id: string): string {
  const [leaf = id, ...ancestors] = getStateAndAncestors(chart, id)
  const region = ancestors.find((ancestor) => findState(chart, ancestor)?.kind === 'region')
  const inner = region === undefined ? ancestors : ancestors.slice(0, ancestors.indexOf(region))

  const names = joinWithCommas([...inner.toReversed(), leaf].map((state) => getStateName(chart, state)))
  return region === undefined ? `*${names}*` : `*${names}* (${getStateName(chart, region)})`
}

const findState = (chart: StatechartModel, id: string) => chart.states.find((state) => state.id === id)

const getStateName = (chart: StatechartModel, id: string): string => findState(chart, id)?.name ?? id

const KIND_NAMES = {
  region: 'parallel region',
  final: 'final state',
  history: 'history state',
  deepHistory: 'deep history state',
}

/** Says what kind of state it is, and where: `final state in electing`. Empty for an ordinary state at the top. */
export const describePlace = (chart: StatechartModel, { kind, parent }: Pick<StatechartState, 'kind' | 'parent'>) =>
  [kind && KIND_NAMES[kind], parent !== null && `in ${getStateName(chart, parent)}`].filter(Boolean).join(' ')

/** Formats a transition as `detect timeout [automatic failover]: go to dry run`. */
export function describeTransition(chart: StatechartModel, transition: StatechartTransition): string {
  const { from, to, alsoTo = [], edge } = transition
  const what = formatTransitionTrigger(transition)
  if (to === null || !transitionExitsState(edge)) return `${what}: stay in this state`
  if (to === from) return `${what}: re-enter this state`
  return `${what}: go to ${joinWithAnd([to, ...alsoTo].map((id) => getStateName(chart, id)))}`
}

import type { NodeId } from '../../../core/engine/protocol.ts'
import type { NodeView } from '../../../core/engine/world.ts'
import type { Player } from '../../../runtime/player/player.ts'
import { formatList, getNodeName, formatTime } from '../../../view-model/scene/display-names.ts'
import { getNodeView } from '../../../view-model/scene/protocol-view-cache.ts'
import { isLinkBlocked } from '../../../view-model/scene/link-model.ts'
import { isAskingQuestion } from '../../../ui/state/is-asking-question.ts'
import { strings } from './strings.ts'

/** What a node goes by, beside what only the observer knows. */
export interface Belief {
  readonly belief: string
  readonly truth: string
  readonly isWrong: boolean
}

export function beliefsOf(player: Player, id: NodeId): readonly Belief[] {
  const run = player.run()
  const { plan } = run
  const world = player.world()
  const view = world.nodes.find(({ state: now }) => now.id === id)
  if (!view || view.client || view.state.up === 'down') return []
  const names = (nodes: readonly NodeView[]) => formatList(nodes.map(({ state: now }) => getNodeName(plan, now.id)))
  const servers = world.nodes.filter(({ state: now, client }) => !client && now.id !== id)
  const leaders = servers.filter(
    ({ state: now }) => now.up !== 'down' && getNodeView(plan.protocol, now).kind === 'leader',
  )
  const beliefs: Belief[] = []

  // Whoever was appointed leads nobody whom others could lead too.
  if (getNodeView(plan.protocol, view.state).kind === 'leader' && plan.protocol.leaderTitle !== null) {
    const isWrong = leaders.length > 0
    const truth = isWrong ? strings.soDo({ count: leaders.length, who: names(leaders) }) : strings.itAlone()
    beliefs.push({ belief: strings.iLead(), truth, isWrong })
  }

  const cutOff = servers.filter(
    ({ state: now }) => isLinkBlocked(id, now.id, world) || isLinkBlocked(now.id, id, world),
  )
  if (cutOff.length > 0) {
    beliefs.push({ belief: strings.wayTo({ who: names(cutOff) }), truth: strings.isCut(), isWrong: false })
  }

  const { at } = player.getState()
  const clock = view.clock.wall + (at - world.at)
  if (formatTime(clock, plan) !== formatTime(at, plan)) {
    const truth = strings.itIs({ time: formatTime(at, plan) })
    beliefs.push({ belief: strings.itIs({ time: formatTime(clock, plan) }), truth, isWrong: false })
  }

  if (isAskingQuestion(player)) return beliefs
  const alone = [...run.writeStatusesAt(player.getState().moment).values()].filter(
    ({ fate, liveOn: on }) => fate === 'atRisk' && on.length === 1 && on[0] === id,
  ).length
  if (alone > 0) {
    beliefs.push({ belief: strings.promised({ count: alone }), truth: strings.onlyHere(), isWrong: true })
  }
  return beliefs
}

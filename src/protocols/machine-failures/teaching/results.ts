import { countWithNoun, type Config, type NodeState } from '#kit'
import {
  describeStopped,
  getDriftPpm,
  getTarget,
  type OwnFinding,
  type ResultContext,
  type ResultRules,
} from '#result-kit'
import { getServices, isServiceUp, type NoteName, type State } from '../rack.ts'

type Context = ResultContext<State, Config, NoteName>
type Rack = NodeState<State>

export const results: ResultRules<State, Config, NoteName> = {
  question: () => 'How many services are up?',

  clocks: ({ action }) =>
    action.do === 'skew' ? 'failures and repairs take the same time, whatever time of day a clock shows' : undefined,

  find: (context) =>
    context.run
      .serversAt(context.from)
      .map((rack) => (rack.up === 'up' ? findChange(rack, context) : toOutage(rack, context))),

  explain: ({ what }, { action }) =>
    what.is === 'noDifference' && ['partition', 'cut', 'slowLink', 'heal'].includes(action.do)
      ? 'a service and its spares are in one place, so no failover or repair needs the network'
      : undefined,
}

const about = ({ id }: Rack, { from }: Context) => ({ at: from, subject: { type: 'rack', id }, nodes: [id] })

function toOutage(rack: Rack, context: Context): OwnFinding {
  const { from, names } = context
  const describe = () => {
    const services = getServices(rack.context)
    const hasSpares = services.some(({ machines }) => machines.length > 1)
    const reason = hasSpares ? `the spares are in ${names(rack.id)} too` : 'there is no spare elsewhere'
    return `${describeStopped([rack.id], from, context)}, which takes down its ${countWithNoun(services.length, 'service')} at once, because ${reason}`
  }
  const labels = [{ text: 'its services are down' }]
  return { ...about(rack, context), kind: 'blocked', describe, labels }
}

/** Finds a fault or a repair after which its rack is running. */
function findChange(rack: Rack, context: Context): OwnFinding | undefined {
  const { previous, action, from, names } = context
  if (rack.id !== getTarget(context)) return undefined

  const name = names(rack.id)
  if (action.do === 'wipe') {
    const describe = () => `${name} starts again with new machines, which fail at other times`
    return { ...about(rack, context), kind: 'different-result', describe }
  }
  if (getDriftPpm(rack.id, from, context) !== getDriftPpm(rack.id, from, { ...context, run: previous })) {
    const describe = () =>
      `in this model, ${name}’s clock times its machines’ failures and repairs, so both happen at another rate`
    return { ...about(rack, context), kind: 'different-result', describe }
  }

  const wasRunning = previous.serversAt(from).some(({ id, up }) => id === rack.id && up === 'up')
  if (wasRunning) return undefined

  const services = getServices(rack.context)
  const describe = () =>
    `${name} runs again, so ${services.filter(isServiceUp).length} of its ${countWithNoun(services.length, 'service')} came back at once`
  return { ...about(rack, context), kind: 'recovered', describe }
}

import { countWithNoun, describeStopped, getTarget, type Result, type ResultContext, type ResultRules } from '#kit'
import { getServices, isServiceUp, type State } from './rack.ts'

type Context = ResultContext<State>

export const results: ResultRules<State> = {
  question: () => 'How many services are up?',

  clocks: () => 'failures and repairs take the same time, whatever time of day a clock shows',

  find: (context) => [...findOutages(context), ...findChange(context)],

  explain: ({ kind }, { action }) =>
    kind === 'unchanged' && !('node' in action)
      ? 'a service and its spares are in one place, so no failover or repair needs the network'
      : undefined,
}

function findOutages(context: Context): readonly Result[] {
  const { run, from, names } = context
  return run.serversAt(from).flatMap(({ id, context: rack }): Result | [] => {
    const obstacle = describeStopped([id], from, context)
    if (!obstacle) return []

    const services = getServices(rack)
    const hasSpares = services.some(({ machines }) => machines.length > 1)
    const reason = hasSpares ? `the spares are in ${names(id)} too, and fail with it` : 'there is no spare elsewhere'
    const text = `${obstacle}, which takes down its ${countWithNoun(services.length, 'service')} at once: ${reason}`
    return { kind: 'blocked', at: from, nodes: [id], text }
  })
}

/** Describes a fault or a repair after which its rack is running. */
function findChange(context: Context): readonly Result[] {
  const { run, action, from, isRepair, names } = context
  const rack = run.serversAt(from).find(({ id, up }) => id === getTarget(context) && up === 'up')
  if (!rack) return []

  const name = names(rack.id)
  const about = { at: from, nodes: [rack.id] }
  if (action.do === 'wipe')
    return [
      { ...about, kind: 'different-result', text: `${name} starts again with new machines, which fail at other times` },
    ]
  if (action.do === 'drift') {
    const text = `in this model, ${name}’s clock times its machines’ failures and repairs, so both happen at another rate`
    return [{ ...about, kind: 'different-result', text }]
  }
  if (!isRepair || action.do === 'skew') return []

  const services = getServices(rack.context)
  const text = `${name} runs again, so ${services.filter(isServiceUp).length} of its ${countWithNoun(services.length, 'service')} came back at once`
  return [{ ...about, kind: 'recovered', text }]
}

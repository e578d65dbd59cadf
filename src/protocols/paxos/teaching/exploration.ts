import { majorityOf, type ExplorationSpec, type NodeState } from '#kit'
import { singleValueChosen, type AgreementState, type State } from '../protocol.ts'

/** With a rule off, a server can learn a value that no majority has accepted. That value is not chosen. */
function withoutWrongChoice(state: AgreementState): AgreementState {
  const hasMajority = Object.values(state.acceptors).some(({ length }) => length >= majorityOf(state.clusterSize))
  return state.chosen && !hasMajority ? { ...state, chosen: null } : state
}

/** Returns true if one value has been accepted, and a server would like another. */
function hasRivalValue(servers: readonly NodeState<State>[]): boolean {
  return servers.some(({ context: { disk } }) => {
    const { accepted } = disk
    if (!accepted) return false
    return servers.some(({ context: { preferredValue } }) => ![null, accepted.value].includes(preferredValue))
  })
}

/** An execution is decided as soon as a majority has accepted one proposal, even if no server knows that yet. */
export const exploration: ExplorationSpec<State, AgreementState> = {
  timers: ['retry'],
  bounds: {},
  risk: { checks: ['one-value'], needsMajority: true, isPresent: hasRivalValue },
  history: {
    id: 'agreement',
    filter: (_event, { role }) => role !== 'client',
    start(nodes, config) {
      const servers = nodes.filter(({ role }) => role !== 'client')
      return singleValueChosen.start(servers, config)
    },
    step: (...step) => withoutWrongChoice(singleValueChosen.step(...step).state),
  },
  findDecision({ history: { chosen }, config: { rules } }) {
    if (!chosen) return undefined

    // With a rule off, another value can be chosen later.
    const isFinal = !Object.values(rules).includes(false)
    return `${String(chosen.value)} is chosen${isFinal ? '' : ' first'}`
  },
  describeEnd: () => 'No value is chosen',
}

import { majorityOf, type ExplorationSpec } from '#kit'
import { singleValueChosen, type AgreementState, type State } from './protocol.ts'

/** With a rule off, a server can learn a value that no majority has accepted. That value is not chosen. */
function withoutWrongChoice(state: AgreementState): AgreementState {
  const hasMajority = Object.values(state.acceptors).some(({ length }) => length >= majorityOf(state.clusterSize))
  return state.chosen && !hasMajority ? { ...state, chosen: null } : state
}

/** An execution is decided as soon as a majority has accepted one proposal, even if no server knows that yet. */
export const exploration: ExplorationSpec<State, AgreementState> = {
  timers: ['retry'],
  bounds: {},
  // One value has been accepted, and a server would like another.
  risk: {
    checks: ['one-value'],
    isPresent: (servers) =>
      servers.some(({ context: { disk } }) =>
        servers.some(
          ({ context: { preferredValue } }) => disk.accepted && ![null, disk.accepted.value].includes(preferredValue),
        ),
      ),
  },
  history: {
    id: 'agreement',
    filter: (_event, { role }) => role !== 'client',
    start: (nodes, config) =>
      singleValueChosen.start(
        nodes.filter(({ role }) => role !== 'client'),
        config,
      ),
    step: (...step) => withoutWrongChoice(singleValueChosen.step(...step).state),
  },
  findDecision({ history: { chosen }, config: { rules } }) {
    if (!chosen) return undefined
    return `${String(chosen.value)} is chosen${Object.values(rules).includes(false) ? ' first' : ''}`
  },
  describeEnd: () => 'No value is chosen',
}

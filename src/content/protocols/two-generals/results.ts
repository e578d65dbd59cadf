import type { Micros, NodeState } from '../../../core/engine/protocol.ts'
import type { Result, ResultContext, ResultRules } from '../../../core/engine/protocol/results.ts'
import { isClockFault } from '../../../core/protocol-kit/results.ts'
import { describeUnreachable } from '../../../core/protocol-kit/waiting-results.ts'
import { getMessageName, getMissingMessages, type Config, type State } from './protocol.ts'

type Context = ResultContext<State, Config>
type General = NodeState<State>

const clocks = () => 'a general’s clock only decides when dawn comes, and every message still arrived before dawn'

export const results: ResultRules<State, Config> = {
  clocks,

  find(context) {
    const dawn = context.run.notes('attacks', 'attacksUnconfirmed', 'staysInCamp').at(-1)
    if (dawn) return describeDawn(dawn.at, context)
    const isAnyRunning = context.run.serversAt(context.from).some(({ up }) => up === 'up')
    return isAnyRunning ? [] : [{ kind: 'blocked', at: context.from, text: 'neither general is running to attack' }]
  },

  explain({ check, nodes, at }, context) {
    const stayer = context.run.serversAt(at).find(({ id }) => id === nodes[1])
    if (check !== 'same-decision' || !stayer) return undefined
    const attacker = context.names(stayer.context.other)
    return `${attacker} attacks alone, because ${describeMissing(stayer, context)} before dawn, and no acknowledgement tells ${attacker} so`
  },
}

const describeMissing = ({ id, context: general }: General, { names }: Context): string =>
  `${names(id)} did not get ${getMessageName(getMissingMessages(general)[0] ?? 1)}`

/** A disagreement between two running generals is left to the checker. */
function describeDawn(at: Micros, context: Context): readonly Result[] {
  const { run, isRepair, config, names } = context
  const running = run.serversAt(at).filter(({ up }) => up === 'up')
  const attackers = running.filter(({ leaf }) => leaf.path === 'attacking')
  const stayers = running
    .filter(({ leaf }) => leaf.path === 'notAttacking')
    .toSorted((a, b) => (getMissingMessages(a.context)[0] ?? 0) - (getMissingMessages(b.context)[0] ?? 0))

  if (attackers.length === 2) {
    const text = isClockFault(context)
      ? clocks()
      : `both generals attack, because a copy of each of the ${config.messages} messages arrived before dawn`
    return [{ kind: isRepair ? 'recovered' : 'tolerated', at, text }]
  }

  const [general] = [...attackers, ...stayers]
  if (!general || attackers.length * stayers.length > 0) return []
  const cause = describeUnreachable(general.id, [general.context.other], at, context)
  if (attackers.length === 1) {
    const text = `${names(general.id)} attacks alone, because all expected messages arrived and none says that ${cause}`
    return cause ? [{ kind: 'different-result', at, text }] : []
  }

  const missing = `${describeMissing(general, context)} before dawn${cause ? `: ${cause}` : ''}`
  const detail = 'A general attacks only after receiving every message that the protocol expects.'
  return [{ kind: 'blocked', at, text: `neither general attacks, because ${missing}`, detail }]
}

import type { Protocol } from '../../core/engine/protocol.ts'
import { ignoreScenarioError } from '../../core/engine/errors.ts'
import type { Intervention } from '../../core/engine/interventions.ts'
import { createPlan } from '../../core/engine/plan.ts'
import { toProgramFields } from '../../core/engine/user-program.ts'
import type { Scenario } from '../../core/engine/scenario.ts'
import { omit } from '../../lib/omit.ts'
import { translate } from '../../lib/i18n.ts'
import { strings } from './strings.ts'

/** A scenario of the library with a program in place of its protocol. */
export interface InPlace {
  readonly scenario: Scenario
  /** How many lines of its script name messages, timers or settings of the built-in protocol, and are gone. */
  readonly leftOut: number
}

/**
 * Takes the servers, the network, the requests and the faults, and nothing that is said or expected of the built-in run. `election`: the
 * timer of the program that rings wherever the script has a server stand for election. Undefined where the program cannot take that place:
 * servers have different jobs, it does not serve what is asked, or nothing is left to happen.
 */
export function inPlace(given: Scenario, protocol: Protocol, election: string | undefined): InPlace | undefined {
  const { nodes, clients, network, seed, endMs, quietMs, pace, workload = [], knobs = {} } = given
  const hasJobs = [nodes, clients].some((all) => typeof all === 'object' && all.some(({ role }) => role))
  const script = given.script.flatMap((line) => carriedOver(line, election))
  const leftOut = given.script.length - script.length
  const hasElections = script.some((line) => line.do === 'timeout')
  if (hasJobs || (workload.length === 0 && !hasElections)) return undefined
  const title = translate(given.title)
  const scenario: Scenario = {
    v: 1,
    id: `own-${given.id}`,
    title: strings.inTitle({ title }),
    chapter: strings.workshop(),
    question: strings.inQuestion({ title }),
    sources: [],
    ...toProgramFields(protocol.source?.text ?? ''),
    knobs: Object.fromEntries(Object.entries(knobs).filter(([name]) => CLIENTS_OWN.includes(name))),
    nodes: typeof nodes === 'number' ? nodes : nodes.map((node) => omit(node, 'disk')),
    ...(clients !== undefined && { clients }),
    ...(network && { network }),
    seed,
    endMs,
    ...(quietMs !== undefined && { quietMs }),
    ...(pace !== undefined && { pace }),
    workload,
    script,
    expect: [],
  }
  return isPlayable(scenario, protocol) ? { scenario, leftOut } : undefined
}

/** Clients are the same under every protocol, and so are these settings. */
const CLIENTS_OWN = ['clientTimeoutMs', 'clientRetries']

const ofProtocol: readonly Intervention['do'][] = ['drop', 'duplicate', 'hold', 'release', 'tamper', 'set']

function carriedOver(line: Intervention, election: string | undefined): readonly Intervention[] {
  if (line.do === 'timeout') return line.timer === 'election' && election ? [{ ...line, timer: election }] : []
  return ofProtocol.includes(line.do) || 'type' in line ? [] : [line]
}

function isPlayable(scenario: Scenario, protocol: Protocol): boolean {
  return ignoreScenarioError(() => createPlan(scenario, protocol)) !== undefined
}

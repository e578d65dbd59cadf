import type { NodeState } from '../../../core/engine/protocol.ts'
import type { InvalidKnobReason } from '../../../core/engine/protocol-settings.ts'
import type { SystemAssumptions, RandomWorkloadGenerator } from '../../../core/engine/system-model.ts'
import { defineProtocol } from '../../../core/protocol-kit/define-handler-protocol.ts'
import {
  countOralMessagesByRound,
  generalsSpec,
  getGeneralsRoundSchedule,
  initByzantineGeneral,
} from './definitions.ts'
import type { GeneralsConfig } from './definitions.ts'
import { generalsMetrics, interactiveConsistencyInvariants } from './invariants.ts'
import * as rules from './rules.ts'
import { traitorousGeneralCapabilities } from './traitor-capabilities.ts'
import { getByzantineGeneralVisuals, labelGeneralsOrderMessage, viewByzantineGeneral } from './view.ts'

const MAX_ORAL_MESSAGES = 20_000

function validateGeneralsSetup(
  { algorithm, m }: GeneralsConfig,
  servers: readonly string[],
): InvalidKnobReason | undefined {
  if (!Number.isInteger(m)) return { knob: 'm', found: String(m), expected: 'a whole number' }
  const messages = countOralMessagesByRound(servers.length, m).reduce((sum, count) => sum + count)
  if (algorithm !== 'oral' || messages <= MAX_ORAL_MESSAGES) return undefined
  return {
    knob: 'm',
    found: `${m}, which takes ${messages} messages with ${servers.length} generals`,
    expected: `a smaller m or fewer generals, for at most ${MAX_ORAL_MESSAGES} messages`,
  }
}

function getAssumptions({ algorithm, m, roundMs }: GeneralsConfig, n: number): SystemAssumptions {
  // By Lemma 1, OM(m) tolerates k ≤ m traitors if n > 2k + m. For k = m, that is the bound n > 3m.
  const maxFaulty = algorithm === 'signed' ? m : Math.max(0, Math.min(m, Math.floor((n - m - 1) / 2)))
  return { tolerates: ['byzantine', 'crash', 'restart'], reliable: true, maxDelayMs: roundMs, maxFaulty }
}

const getTypicalCluster = (): RandomWorkloadGenerator => ({
  sizes: [4, 3, 5, 7],
  clients: 0,
  createWorkload: ({ servers }, _untilMs, { chance }) =>
    servers.slice(0, 1).map((node) => ({ atMs: 0, node, op: chance('attacks', 0.7) ? 'orderAttack' : 'orderRetreat' })),
})

const COMMANDER_OPERATION = {
  by: 'operator',
  takes: [],
  isOffered: ({ leaf, byzantine }: NodeState) => leaf.path.endsWith('.commander') && !byzantine,
} as const

const discardIfMalformed = { guard: 'isBattleOrderMalformed', actions: 'discardMalformedBattleOrder' } as const
const discardIfLate = { guard: 'isBattleOrderLate', actions: 'discardLateBattleOrder' } as const

/** The states that OM(m) and SM(m) share. They differ only in the state `lieutenant`. */
const sharedStates = {
  starting: {
    always: [
      { guard: 'hasGeneralRestarted', target: 'absent', actions: 'abstainAsRestartedGeneral' },
      { guard: 'isCommandingGeneral', target: 'commander', actions: 'awaitFirstGeneralsRound' },
      { target: 'lieutenant', actions: 'awaitFirstGeneralsRound' },
    ],
  },
  commander: {
    on: { op: { actions: 'chooseCommanderOrder' }, roundTimeout: { target: 'decided', actions: 'sendCommanderOrder' } },
  },
  decided: { on: { order: [discardIfMalformed, { actions: 'discardLateBattleOrder' }] } },
  absent: {},
} as const

/**
 * The oral messages algorithm OM(m) and the signed messages algorithm SM(m) (Lamport, Shostak & Pease, "The Byzantine
 * Generals Problem", 1982).
 */
export const protocol = defineProtocol(generalsSpec, rules, {
  id: 'generals',
  version: 1,
  title: 'Byzantine generals',
  idLabels: {
    messages: { order: 'ORDER' },
    states: { oral: 'OM(m)', signed: 'SM(m)' },
  },
  leaderTitle: null,
  operations: [
    { ...COMMANDER_OPERATION, op: 'orderAttack', label: 'Order an attack', template: 'order an attack' },
    { ...COMMANDER_OPERATION, op: 'orderRetreat', label: 'Order a retreat', template: 'order a retreat' },
  ],
  assumes: getAssumptions,
  validateSetup: validateGeneralsSetup,
  configWarnings: ({ algorithm, m }, n) =>
    algorithm === 'oral' && n <= 3 * m
      ? [`OM(${m}) needs at least ${3 * m + 1} generals to tolerate ${m === 1 ? 'one traitor' : `${m} traitors`}.`]
      : [],
  typicalCluster: getTypicalCluster,
  rounds: getGeneralsRoundSchedule,
  byzantine: traitorousGeneralCapabilities,
  invariants: interactiveConsistencyInvariants,
  metrics: generalsMetrics,
  view: viewByzantineGeneral,
  visuals: getByzantineGeneralVisuals,
  label: (message) => (message.type === 'order' ? labelGeneralsOrderMessage(message) : undefined),
  replicates: false,
  start: initByzantineGeneral,
  chart: {
    initial: 'booting',
    states: {
      booting: {
        on: {
          start: [
            { guard: 'usesOralMessages', target: 'oral' },
            { guard: 'usesSignedMessages', target: 'signed' },
          ],
        },
      },
      oral: {
        initial: 'starting',
        on: { op: { actions: 'ignoreBattleCommand' } },
        states: {
          ...sharedStates,
          lieutenant: {
            on: {
              order: [
                discardIfMalformed,
                discardIfLate,
                { guard: 'hasOrderForRelayPath', actions: 'discardRepeatedOralOrder' },
                { actions: 'recordOralOrder' },
              ],
              roundTimeout: [
                {
                  guard: 'isLastRelayRound',
                  target: 'decided',
                  actions: ['assumeRetreatForMissingOrders', 'decideByTreeMajority'],
                },
                { actions: ['assumeRetreatForMissingOrders', 'relayOralOrders', 'startNextGeneralsRound'] },
              ],
            },
          },
        },
      },
      signed: {
        initial: 'starting',
        on: { op: { actions: 'ignoreBattleCommand' } },
        states: {
          ...sharedStates,
          lieutenant: {
            on: {
              order: [
                discardIfMalformed,
                discardIfLate,
                { guard: 'hasSignedOrder', actions: 'ignoreKnownSignedOrder' },
                { actions: 'acceptSignedOrder' },
              ],
              roundTimeout: [
                { guard: 'isLastRelayRound', target: 'decided', actions: 'decideBySignedOrders' },
                { actions: ['relaySignedOrders', 'startNextGeneralsRound'] },
              ],
            },
          },
        },
      },
    },
  },
})

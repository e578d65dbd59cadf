import { chunkedSlice } from '../../../../core/engine/chunked-list.ts'
import type { Value } from '../../../../core/engine/protocol.ts'
import type { Intervention } from '../../../../core/engine/interventions.ts'
import type { OpSpec, Scenario } from '../../../../core/engine/scenario.ts'
import { TestRun, runTestScenario } from '../../../../core/engine/testing/test-run.ts'
import { clusterScenario } from '../../testing/scenario-builders.ts'
import { protocol } from '../protocol.ts'
import type { ChannelServer } from '../definitions.ts'

/** Builds a scenario with one server and one client, with a 10 ms link. */
export const channelScenario = (overrides: Partial<Scenario> = {}): Scenario =>
  clusterScenario(protocol, { nodes: 1, network: { clientDelayMs: [10, 10] } }, overrides)

export const runChannelScenario = (overrides?: Partial<Scenario>): ChannelRun =>
  new ChannelRun(runTestScenario(channelScenario(overrides), protocol).timeline)

export const sendOp = (atMs: number, value: Value, overrides: Partial<OpSpec> = {}): OpSpec => ({
  atMs,
  op: 'send',
  value,
  ...overrides,
})

export const chargeOp = (atMs: number, value: Value = 100, overrides: Partial<OpSpec> = {}): OpSpec => ({
  atMs,
  op: 'charge',
  key: 'ana',
  value,
  ...overrides,
})

/** Drops the `nth` message from the client or, with `fromServer`, from the server. */
export const dropNth = (nth: number, fromServer = false): Intervention => ({
  atMs: 0,
  do: 'drop',
  from: fromServer ? 'n1' : 'c1',
  to: fromServer ? 'c1' : 'n1',
  nth,
})

export class ChannelRun extends TestRun {
  server(ms?: number): ChannelServer {
    return this.node('n1', ms).state.context as ChannelServer
  }

  /** Returns the delivered values and charged amounts, in order. */
  effects(ms?: number): readonly Value[] {
    return chunkedSlice(this.server(ms).disk.effects).map(({ value }) => value)
  }

  /** Formats each operation as `outcome@latencyMs value`, such as `ok@20 900`. A late response follows after `+`. */
  override outcomes(): readonly string[] {
    return this.operations().map(({ outcome, value, calledAt, returnedAt = calledAt, late }) => {
      const first = `${outcome}@${(returnedAt - calledAt) / 1000}${value === undefined ? '' : ` ${JSON.stringify(value)}`}`
      return late ? `${first} +${late.outcome}@${(late.at - calledAt) / 1000}` : first
    })
  }
}

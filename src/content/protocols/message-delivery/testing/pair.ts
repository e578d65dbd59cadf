import { chunkedSlice } from '../../../../core/engine/chunked-list.ts'
import type { Value } from '../../../../core/engine/protocol.ts'
import type { Intervention } from '../../../../core/engine/interventions.ts'
import type { OpSpec, Scenario } from '../../../../core/engine/scenario.ts'
import { TestRun, runTestScenario } from '../../../../core/engine/testing/test-run.ts'
import { cluster } from '../../testing/cluster.ts'
import { protocol } from '../protocol.ts'
import type { Server } from '../definitions.ts'

/** A server and a client, 10 ms apart. */
export const pair = (change: Partial<Scenario> = {}): Scenario =>
  cluster(protocol, { nodes: 1, network: { clientDelayMs: [10, 10] } }, change)

export const playPair = (change?: Partial<Scenario>): Pair => new Pair(runTestScenario(pair(change), protocol).timeline)

export const send = (atMs: number, value: Value, more: Partial<OpSpec> = {}): OpSpec => ({
  atMs,
  op: 'send',
  value,
  ...more,
})

export const charge = (atMs: number, value: Value = 100, more: Partial<OpSpec> = {}): OpSpec => ({
  atMs,
  op: 'charge',
  key: 'ana',
  value,
  ...more,
})

/** The nth message from the client, or with `back` from the server, is lost. */
export const lose = (nth: number, back = false): Intervention => ({
  atMs: 0,
  do: 'drop',
  from: back ? 'n1' : 'c1',
  to: back ? 'c1' : 'n1',
  nth,
})

/** A played run, asked about what this protocol is about. */
export class Pair extends TestRun {
  server(ms?: number): Server {
    return this.node('n1', ms).state.context as Server
  }

  /** What has been shown or charged, in that order. */
  effects(ms?: number): readonly Value[] {
    return chunkedSlice(this.server(ms).disk.effects).map(({ value }) => value)
  }

  /** `ok@20 900`: how each operation ended, how many ms after it was called, and with what; `+` before an answer that came later. */
  override outcomes(): readonly string[] {
    return this.operations().map(({ outcome, value, calledAt, returnedAt = calledAt, late }) => {
      const first = `${outcome}@${(returnedAt - calledAt) / 1000}${value === undefined ? '' : ` ${JSON.stringify(value)}`}`
      return late ? `${first} +${late.outcome}@${(late.at - calledAt) / 1000}` : first
    })
  }
}

import type { Op, Value } from '../../../../core/engine/protocol.ts'
import type { Scenario } from '../../../../core/engine/scenario.ts'
import { TestRun, runTestScenario } from '../../../../core/engine/testing/test-run.ts'
import { clusterScenario } from '../../testing/scenario-builders.ts'
import { protocol } from '../protocol.ts'
import type { ResultMessage, Server, Told } from '../definitions.ts'

export type Steps = NonNullable<Op['txn']>

/** One database with the rows of Hermitage, 1 → 10 and 2 → 20, 1 ms from each of three sessions. */
export const database = (change: Partial<Scenario> = {}): Scenario =>
  clusterScenario(
    protocol,
    {
      nodes: [{ id: 'n1', disk: { rows: { 1: 10, 2: 20 } } }],
      clients: 3,
      network: { delayMs: [1, 1], clientDelayMs: [1, 1] },
      endMs: 10_000,
    },
    change,
  )

export const playDatabase = (change?: Partial<Scenario>): Database =>
  new Database(runTestScenario(database(change), protocol).timeline)

export class Database extends TestRun {
  server(ms?: number): Server {
    return this.node('n1', ms).state.context as Server
  }

  /** What is committed. */
  rows(ms?: number): Readonly<Record<string, Value>> {
    return this.server(ms).disk.rows
  }

  /** `waits T2@301`, in the order in which it happened. */
  override notes(...names: readonly string[]): readonly string[] {
    return this.events('note')
      .filter(({ note }) => names.includes(note))
      .map(({ note, values, at }) => `${note} T${values['txn']}@${at / 1000}`)
  }

  override outcomes(): readonly string[] {
    return this.operations().map(({ outcome }) => outcome)
  }

  /** What a statement was answered, by its run and its number; undefined: nothing. */
  told(run: string, n: number): readonly Told[] | undefined {
    return this.events('deliver')
      .map(({ message }) => message as ResultMessage)
      .find((message) => message.type === 'result' && message.run === run && message.n === n)?.told
  }
}

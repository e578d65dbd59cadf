import type { OpSpec, Scenario } from '../../../../core/engine/scenario.ts'
import { TestRun, runTestScenario } from '../../../../core/engine/testing/test-run.ts'
import * as shared from '../../testing/scenario-builders.ts'
import { protocol } from '../protocol.ts'
import type { RegisterServer } from '../definitions.ts'
import { formatVersionClock, formatRegisterValue } from '../versions.ts'

/** Returns a scenario with two servers and two clients. */
export const registerScenario = (overrides: Partial<Scenario>): Scenario =>
  shared.clusterScenario(protocol, { nodes: 2, clients: 2 }, overrides)

export const runRegister = (overrides: Partial<Scenario>): RegisterRun =>
  new RegisterRun(runTestScenario(registerScenario(overrides), protocol).timeline)

/** Returns a write operation. By default, c1 writes to n1 and c2 writes to any other server. */
export const registerWrite = (atMs: number, to: string, value: string, overrides: Partial<OpSpec> = {}): OpSpec =>
  shared.writeOp(atMs, value, { client: to === 'n1' ? 'c1' : 'c2', to, ...overrides })

export const registerRead = (atMs: number, to: string, overrides: Partial<OpSpec> = {}): OpSpec =>
  shared.readOp(atMs, { client: to === 'n1' ? 'c1' : 'c2', to, ...overrides })

class RegisterRun extends TestRun {
  server(id: string, ms?: number): RegisterServer {
    return this.node(id, ms).state.context as RegisterServer
  }

  /** Returns the versions of a key on a server, formatted like `red 12 ms`. */
  versions(id: string, ms?: number, key = 'x'): readonly string[] {
    return (this.server(id, ms).disk.store[key] ?? []).map(
      (version) => `${formatRegisterValue(version.value)} ${formatVersionClock(version)}`,
    )
  }
}

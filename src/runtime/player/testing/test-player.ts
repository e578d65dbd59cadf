import type { Scenario } from '../../../core/engine/scenario-schema.ts'
import { counterTestProtocol, counterTestScenario } from '../../../core/engine/testing/counter-protocol.ts'
import { Run } from '../../run.ts'
import { createPlayer, type Player } from '../player.ts'

/** Creates a real-time run. Heartbeats are at 50, 100, … ms, and a client adds at 5, 105, … ms. */
export const createRun = (change: Partial<Scenario> = {}): Run =>
  Run.create(counterTestScenario({ pace: 1000, ...change }), counterTestProtocol)
export const createTestPlayer = (change: Partial<Scenario> = {}): Player =>
  createPlayer({ run: createRun(change), at: 0 })

export const ms = (at: number) => at / 1000
export const playheadMs = (player: Player) => ms(player.getState().at)
export const letters = (player: Player) => player.getState().runs.map(({ id }) => id)
export function playFor(player: Player, seconds: number): void {
  for (let frame = 0; frame < seconds * 50; frame++) player.tick(20)
}

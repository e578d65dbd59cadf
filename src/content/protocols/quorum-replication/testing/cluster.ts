import { TestRun, runTestScenario } from '../../../../core/engine/testing/test-run.ts'
import type { Scenario } from '../../../../core/engine/scenario.ts'
import { cluster } from '../../testing/cluster.ts'
import { protocol } from '../protocol.ts'

export const playCluster = (change: Partial<Scenario>): Cluster =>
  new Cluster(runTestScenario(cluster(protocol, { endMs: 3000 }, change), protocol).timeline)

/** A played run, asked about what this protocol is about. */
class Cluster extends TestRun {
  /** `1 · v2`: what each server holds under x; undefined: nothing. */
  copies(ms?: number): readonly (string | undefined)[] {
    const { nodes } = this.worldAt(ms ?? this.timeline.plan.endsAt / 1000)
    return nodes
      .filter(({ client }) => !client)
      .map(({ state: now }) =>
        this.items(now.id, 'store', ms)
          .find((each) => each.startsWith('x: '))
          ?.slice(3),
      )
  }

  /** `ok 1@20`: how each operation ended, with what, and how many ms after its call. */
  override outcomes(): readonly string[] {
    return this.operations().map(({ outcome, value, calledAt, returnedAt }) => {
      const shown = value === undefined ? '' : ` ${String(value)}`
      return outcome + shown + (returnedAt === undefined ? '' : `@${(returnedAt - calledAt) / 1000}`)
    })
  }
}

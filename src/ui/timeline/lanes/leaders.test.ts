import fc from 'fast-check'
import { expect, test } from 'vitest'
import { msToMicros } from '../../../core/engine/protocol.ts'
import { loadProtocol, protocolIds } from '../../../content/protocol-registry.ts'
import { createRandomScenario } from '../../../content/protocols/testing/random-faults.ts'
import { DiagramModel } from '../../../view-model/scene/spacetime/diagram-model.ts'
import { getLaneStateAt, getLaneSpans } from '../../../view-model/scene/spacetime/lane-spans.ts'
import { getLeadershipsUpTo } from '../../../view-model/narration/counterfactual/observable-state.ts'
import { Run } from '../../../runtime/run.ts'
import { buildLanes } from './build-lanes.ts'

const protocols = await Promise.all(protocolIds.map(loadProtocol))

test('stage, lanes, diagram and narration agree on the leaders under random faults', () => {
  fc.assert(
    fc.property(fc.constantFrom(...protocols), fc.nat(1e6), (protocol, seed) => {
      const run = Run.create(createRandomScenario(protocol, seed), protocol)
      const { timeline, plan } = run
      // Check at each fault, because a random moment would rarely catch a paused leader.
      for (const { atMs } of plan.script) {
        const at = msToMicros(atMs)
        timeline.advanceTo(at)
        const moment = timeline.momentAt(at)
        const servers = timeline.worldAt(moment).nodes.filter(({ client }) => !client)
        const leaders = servers.flatMap(({ state }) =>
          state.up === 'up' && protocol.view(state).kind === 'leader' ? [state.id] : [],
        )
        const { lanes } = buildLanes(run, moment, true)
        expect(lanes.flatMap(({ node, bands }) => (bands.at(-1)?.role === 'leads' ? [node] : []))).toEqual(leaders)
        const model = new DiagramModel(timeline)
        while (!model.advance(moment));
        const spans = getLaneSpans(model.roleChanges)
        const states = servers.flatMap(({ state: { id } }) => ({ id, ...getLaneStateAt(spans.get(id), at) }))
        expect(states.flatMap(({ id, up, kind }) => (up === 'up' && kind === 'leader' ? [id] : []))).toEqual(leaders)
        // The narration does not report leaders in protocols without elections.
        const narrated =
          protocol.leaderTitle === null ? leaders : (getLeadershipsUpTo(run, moment).at(-1)?.leaders ?? [])
        expect(narrated).toEqual(leaders)
      }
    }),
    { numRuns: 20 },
  )
})

import fc from 'fast-check'
import { expect, test } from 'vitest'
import { msToMicros } from '../../../core/engine/protocol.ts'
import { loadProtocol, protocolIds } from '../../../content/protocol-registry.ts'
import { createRandomScenario } from '../../../content/protocols/testing/random-faults.ts'
import { DiagramModel } from '../../../view-model/scene/spacetime/diagram-model.ts'
import { getLaneStateAt, getLaneSpans } from '../../../view-model/scene/spacetime/lane-spans.ts'
import { getLeadershipsUpTo } from '../../../view-model/narration/counterfactual/observable-state.ts'
import { Run } from '../../../runtime/run.ts'
import { lanesOf } from './build-lanes.ts'

const protocols = await Promise.all(protocolIds.map(loadProtocol))

test('stage, lanes, diagram and sentences name the same leaders at every moment, whatever breaks', () => {
  fc.assert(
    fc.property(fc.constantFrom(...protocols), fc.nat(1e6), (protocol, seed) => {
      const run = Run.create(createRandomScenario(protocol, seed), protocol)
      const { timeline, plan } = run
      // Looked at as each fault happens: a moment by chance seldom finds a leader that is paused.
      for (const { atMs } of plan.script) {
        const at = msToMicros(atMs)
        timeline.advanceTo(at)
        const moment = timeline.momentAt(at)
        const servers = timeline.worldAt(moment).nodes.filter(({ client }) => !client)
        const leaders = servers.flatMap(({ state: now }) =>
          now.up === 'up' && protocol.view(now).kind === 'leader' ? [now.id] : [],
        )
        const { lanes } = lanesOf(run, moment, true)
        expect(lanes.flatMap(({ node, bands }) => (bands.at(-1)?.role === 'leads' ? [node] : []))).toEqual(leaders)
        const chronicle = new DiagramModel(timeline)
        while (!chronicle.advance(moment));
        const spans = getLaneSpans(chronicle.roleChanges)
        const looks = servers.flatMap(({ state: { id } }) => ({ id, ...getLaneStateAt(spans.get(id), at) }))
        expect(looks.flatMap(({ id, up, kind }) => (up === 'up' && kind === 'leader' ? [id] : []))).toEqual(leaders)
        // Of those who were appointed nobody says that they lead.
        const said = protocol.leaderTitle === null ? leaders : (getLeadershipsUpTo(run, moment).at(-1)?.leaders ?? [])
        expect(said).toEqual(leaders)
      }
    }),
    { numRuns: 20 },
  )
})

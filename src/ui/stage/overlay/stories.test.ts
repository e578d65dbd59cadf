import { expect, test } from 'vitest'
import { loadPicture, pictureAt } from './registry.ts'
import { loadScenario, scenarioIds } from '../../../content/scenario-registry.ts'
import { loadProtocol } from '../../../content/protocol-registry.ts'
import { msToMicros } from '../../../core/engine/protocol.ts'
import { applyVariant } from '../../../core/engine/parse-scenario.ts'
import { getCollections } from '../../../view-model/scene/protocol-view-cache.ts'
import { Run } from '../../../runtime/run.ts'

/** What a sentence asks people to look at is there when it is said. */

test.each(scenarioIds)('%s: the eye finds what it is to be on', async (id) => {
  const told = await loadScenario(id)
  const protocol = await loadProtocol(told.protocol)
  await loadPicture(protocol)
  for (const scenario of [told, ...(told.variants ?? []).map((variant) => applyVariant(told, variant.id))]) {
    const beats = (scenario.beats ?? []).filter(({ eye }) => eye)
    if (beats.length === 0) continue
    const run = Run.create(scenario, protocol)
    for (const { atMs, say, eye } of beats) {
      const at = msToMicros(atMs)
      run.timeline.advanceTo(at)
      const moment = run.timeline.momentAt(at)
      const nodes = run.timeline.worldAt(moment).nodes.map(({ state: now }) => now.id)
      const marks = pictureAt(run, moment, at).map(({ key }) => key)
      expect(nodes, say).toEqual(expect.arrayContaining([...(eye?.nodes ?? [])]))
      expect(marks, say).toEqual(expect.arrayContaining([...(eye?.marks ?? [])]))
    }
  }
})

test.each(scenarioIds)('%s: what a message carries comes to lie where it arrives', async (id) => {
  const scenario = await loadScenario(id)
  const { timeline, plan } = Run.create(scenario, await loadProtocol(scenario.protocol))
  timeline.advanceTo(plan.endsAt)
  const laden = timeline.trace.flatMap((event) => {
    const carries = event.kind === 'deliver' && plan.protocol.label(event.message).carries
    return carries && carries.length > 0 ? { event, carries } : []
  })
  const arrives = ({ event, carries }: (typeof laden)[number]): boolean => {
    const { nodes } = timeline.worldAt(timeline.momentOfStep(event.step))
    const receiver = nodes.find(({ state: now }) => now.id === event.node)
    const things = receiver ? getCollections(plan.protocol, receiver.state).flatMap((place) => place.items) : []
    return carries.every((op) => things.some((thing) => thing.op === op))
  }
  expect(laden.length === 0 || laden.some(arrives)).toBe(true)
})

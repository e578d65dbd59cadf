// @module-tag slow
import { expect, test } from 'vitest'
import { msToMicros } from '#engine/simulator/protocol.ts'
import type { OperationRecord } from '#engine/simulator/world.ts'
import { createRequestEntries } from '#visualizer/sandbox/tasks/steps.ts'
import { getOfferedFaultTools } from '#visualizer/scene/offered-tools.ts'
import { selectedSandboxSlugs } from '#testing/selection.ts'
import type { RequestResult } from './result.ts'
import { SandboxUser } from './testing/sandbox-faults.ts'

/** The outcomes in the history that each kind of result may have. */
const OUTCOMES: Partial<Record<RequestResult['kind'], readonly OperationRecord['outcome'][]>> = {
  tolerated: ['ok'],
  'stale-read': ['ok'],
  rejected: ['failed'],
  blocked: ['open', 'unknown', 'failed'],
  'outcome-unknown': ['open', 'unknown'],
}

function sendRequests(user: SandboxUser): void {
  const requests = user.sandbox.requests.filter((request) => !request.createFaults && !request.restartsRun)
  for (const [index, request] of requests.slice(0, 2).entries()) {
    const entries = createRequestEntries(request, 70 + index, user.wait(20).player.world())
    if (entries.length > 0) user.player.intervene(...entries)
  }
}

test.each(selectedSandboxSlugs)('in %s, the result of a request after a kill agrees with the history', async (slug) => {
  const user = (await SandboxUser.open(slug)).wait(25)
  const { player, clients, servers } = user
  const canKill = getOfferedFaultTools(player.run().plan, player.world()).includes('kill')
  if (clients.length === 0 || !canKill || player.world().isManual) return

  sendRequests(user.act({ do: 'crash', node: servers[0] ?? '' }))
  const { requestResults = [], until = 0 } = user.findAnswerWithSteps() ?? {}
  const { timeline, plan } = player.run()
  timeline.advanceTo(until)
  const { operations } = timeline.worldAt(timeline.momentAt(until))

  for (const { kind, at, requestedAt, subject, text } of requestResults) {
    const request = operations.find(({ op }) => op.id === subject.request)!
    const isOwn = (entry: (typeof plan.script)[number]) =>
      msToMicros(entry.atMs) === requestedAt && player.traffic.getOrigin(entry) === undefined

    expect(plan.script.some(isOwn), text).toBe(true)
    expect(OUTCOMES[kind], text).toContain(request.outcome)
    expect(at, text).toBeGreaterThanOrEqual(request.outcome === 'ok' ? request.returnedAt! : request.calledAt)
  }
})

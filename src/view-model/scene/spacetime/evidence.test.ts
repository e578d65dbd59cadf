// @module-tag slow
import { expect, test } from 'vitest'
import { verdictsAt } from '#runtime/verdicts.ts'
import { DiagramUser } from '#view-model/drag/testing/diagram-user.ts'
import { getColumnX, getEventX } from './coordinates.ts'
import { getFigureLabel } from './event-labels.ts'
import { findEvidence, fitEvidence, revealEvidence } from './evidence.ts'
import { getFollowedLeft, layOutDiagram, type DiagramExtent } from './figure-layout.ts'

const VIEW = { width: 1080, height: 630, scale: 1, isCausal: true, hidesRoutine: true }

/** Returns the labels of the evidence that lie within the view, if the figure fits `columns` and was not scrolled. */
function getVisibleEvidence({ player, model }: DiagramUser, check: string, columns: number): readonly string[] {
  const { moment, at: now } = player.getState()
  const { at = 0, evidence: { nodes = [] } = {} } =
    verdictsAt(player.run(), moment).find((verdict) => verdict.check === check) ?? {}
  const evidence = findEvidence(model, nodes, at)

  const layOut = (extent: DiagramExtent) => layOutDiagram(model, extent, VIEW)
  const layout = layOut(fitEvidence(evidence, { columns, span: 0, headingRows: 2 }, layOut))
  const { coords } = layout
  const left = revealEvidence(evidence, 0, getFollowedLeft(model, coords, now), layout)

  const visible = [...new Set(evidence)].filter((event) => {
    const x = getEventX(coords, event) ?? -1
    return x >= left && x + coords.scale * 0.6 <= left + coords.right
  })
  return visible.map((event) => `${'node' in event && event.node} ${getFigureLabel(event, model)}`)
}

test.for([3, 10])(
  'a figure of %i columns shows both decisions of a partitioned three-phase commit',
  async (columns) => {
    const user = await DiagramUser.open('three-phase-commit')
    user.partition(2, getColumnX(user.coords, 2) + user.coords.scale * 0.4)
    expect(getVisibleEvidence(user, 'all-or-nothing', columns)).toEqual(['n2 commit', 'n3 aborted'])
  },
)

test('the figure shows how both coordinators of a split brain were elected', async () => {
  const user = await DiagramUser.open('bully')
  user.sandbox.cutOff(['n4']).wait(10)
  expect(getVisibleEvidence(user, 'one-coordinator', 4).toSorted()).toEqual(['n3 timeout\nelected', 'n4 elected'])
})

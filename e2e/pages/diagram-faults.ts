import type { Page } from '@playwright/test'
import { openApp } from './app-shell.ts'
import { toolButton } from './fault-toolbar.ts'
import { diagramEvent } from './inspector.ts'
import { pause, seek, waitForPaint } from './playback.ts'
import { getCenter } from './stage.ts'

export const result = (page: Page, kind: string) => page.locator(`[data-result="${kind}"]`)

/** Opens a sandbox, paused after its opening. */
export async function openFinished(page: Page, slug: string, query = ''): Promise<void> {
  await openApp(page, `algorithms/${slug}/${query}`)
  await pause(page)
  await seek(page, 0.5)
  await waitForPaint(page)
}

export const findEvent = (page: Page, name: RegExp) => getCenter(diagramEvent(page, name).first())

/** Picks a tool in two-phase commit, and returns points on the coordinator's lane. */
export async function aimAtCoordinator(page: Page, tool: 'Kill' | 'Partition', query = '') {
  await openFinished(page, 'two-phase-commit', query)
  const prepare = await findEvent(page, /S1 sends .*Prepare/)
  const decision = await findEvent(page, /S1 sends .*Commit/)
  // The points stay valid, because choosing a tool moves nothing.
  await toolButton(page, tool).click()

  const column = (decision.x - prepare.x) / 2
  const { y } = prepare
  return { duringVotes: { x: decision.x - column / 2, y }, afterDecision: { x: decision.x + column * 0.7, y } }
}

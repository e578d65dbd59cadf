import { isSeparateFigure } from '../protocol/figures/kinds.ts'
import type { Scenario } from './schema.ts'

/** Whether the space-time diagram is the main figure. Never if it would show what the scenario hides. */
export function hasMainDiagram({ stage, beats }: Scenario): boolean {
  if (!stage?.diagram) return false

  const hidesNodes = stage.covered || beats?.some(({ hides }) => hides)
  return !hidesNodes
}

/** Whether the main figure is not the graph, which is then a second, smaller figure. */
export const hasTwoFigures = (scenario: Scenario): boolean =>
  hasMainDiagram(scenario) || isSeparateFigure(scenario.stage?.figure)

import type { Scenario } from './schema.ts'

/** Whether the space-time diagram is the main figure. Never if it would show what the scenario hides. */
export const hasMainDiagram = ({ stage, beats }: Scenario): boolean =>
  Boolean(stage?.diagram) && !stage?.covered && !beats?.some(({ hides }) => hides)

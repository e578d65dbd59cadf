import type * as v from 'valibot'
import type { DeepReadonly } from '#engine/simulator/scenario/schema-primitives.ts'
import type { UntimedIntervention } from '#visualizer/player/commands/editing.ts'
import type { figureSchema } from '../parser/figure-schema.ts'

/** A validated figure block. `course/essays/parser/figure-schema.ts` documents the fields. */
type FigureBlock = DeepReadonly<v.InferOutput<typeof figureSchema>>

/** An interactive essay figure: a library scenario with overrides, controls and captions. Plain JSON. */
export interface EssayFigure extends Omit<FigureBlock, 'acts'> {
  /** A one-word id, unique within the essay. */
  readonly name: string
  /** Line of the essay file on which the figure's block starts (1-based). */
  readonly line: number
  /** The interventions that each `act:` link in the prose applies, by name. */
  readonly acts: Readonly<Record<string, readonly UntimedIntervention[]>>
  /** The text that represents each number control in the prose, such as `0.5 s`. */
  readonly written: Readonly<Record<string, string>>
  /** Captions computed in advance, one per combination of control values. Requires `over`, the number of seeds. */
  readonly table?: Readonly<Record<string, FigureCaption>>
}

export type FigureNumberControl = EssayFigure['numbers'][string]
export type GanttChartSpec = NonNullable<EssayFigure['strip']>
export type FigureCaptionRule = EssayFigure['says'][number]
export type CaptionCondition = FigureCaptionRule['if'][number]

/** The values of a figure's number and choice controls, by name. Omitted controls have their default. */
export type FigureControlValues = Readonly<Record<string, number | string>>

/** A figure's caption: the outcome (`lead`, shown in bold) and an optional explanation (`rest`). */
export interface FigureCaption {
  readonly lead: string
  /** The caption's text after the bold opening, including its leading space or comma. */
  readonly rest: string
}

import type { Challenge } from '../../content/challenges/challenge.ts'
import { challenges } from '../../content/challenges/registry.ts'
import type { Player } from '../../runtime/player/player.ts'
import { findChallengeForScenario, buildChallengeScenario } from '../../runtime/challenge-grading/base-scenario.ts'
import type { Workspace } from '../../ui/state/workspace.ts'
import { isLecturePart } from '../../ui/state/lecture-position.ts'
import { workshopParam } from './url-param.ts'
import {
  createProgramKey,
  storeProgram,
  sortProgramsByRecency,
  getStoredProgram,
  useStoredPrograms,
  type StoredProgram,
} from './program-storage.ts'
import { strings } from './strings.ts'
import { useUi } from '../../ui/state/ui-store.ts'

/** Identifies the program being edited and where it is saved. Persists when the run is replaced. */
export interface EditingContext {
  /** Key of the `StoredProgram`, which is created on the first keystroke. */
  readonly key: string
  readonly challenge: Challenge | undefined
  /** The editor text until the program is first saved. */
  readonly initialText: string
}

export const getProgramText = ({ origin }: Workspace): string => origin.program?.text ?? ''

/** Returns true for the user's own attempt at the challenge, as opposed to a copy or someone else's program. */
export const isOwnAttempt = ({ key, challenge }: EditingContext): boolean => key === challenge?.id

/** Returns the user's solution to the previous challenge, if this challenge builds on it. */
export const getPreviousSolution = ({ extendsPrevious, number }: Challenge): string | undefined =>
  extendsPrevious ? getStoredProgram(challenges[number - 2]?.id ?? '')?.solution : undefined

export const createChallengeContext = (challenge: Challenge): EditingContext => ({
  key: challenge.id,
  challenge,
  initialText: getPreviousSolution(challenge) ?? challenge.starter,
})

const contexts = new WeakMap<Player, EditingContext>()

export function withEditingContext(workspace: Workspace, context: EditingContext): Workspace {
  contexts.set(workspace.player, context)
  return workspace
}

/** Returns the editing context, inferring it if needed. Unknown programs get a new key and overwrite nothing. */
export function getEditingContext(workspace: Workspace): EditingContext {
  const context = contexts.get(workspace.player) ?? inferContext(workspace)
  contexts.set(workspace.player, context)
  return context
}

/** Key of the program that was open before a page reload. Its stored text may be newer than the link's. */
let keyAtReload = wasReloaded() ? workshopParam.read() : null

function wasReloaded(): boolean {
  const [navigation] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[]
  return navigation !== undefined && navigation.type !== 'navigate'
}

function inferContext(workspace: Workspace): EditingContext {
  const [text, challenge] = [getProgramText(workspace), findChallengeForScenario(workspace.origin)]
  const matchesScenario = ({ key, scenario }: StoredProgram) =>
    key === challenge?.id || (scenario as { id?: unknown } | null | undefined)?.id === workspace.origin.id
  const candidates = sortProgramsByRecency(useStoredPrograms.getState().programs).filter(matchesScenario)
  const stored = candidates.find(({ key }) => key === keyAtReload) ?? candidates.find(({ played }) => played === text)
  keyAtReload = null
  if (stored)
    return challenge?.id === stored.key
      ? createChallengeContext(challenge)
      : { key: stored.key, challenge, initialText: text }
  if (!challenge) return { key: createProgramKey(), challenge, initialText: text }
  const own = createChallengeContext(challenge)
  // In a lecture, the starter program opens the user's own attempt.
  const isOwn =
    (text === own.initialText && !getStoredProgram(own.key)) || (text === challenge.starter && isLecturePart(workspace))
  return isOwn ? own : { key: createProgramKey(), challenge, initialText: text }
}

/** Updates the context's stored program, creating it if needed. */
export function updateProgram(context: EditingContext, workspace: Workspace, change: Partial<StoredProgram>): void {
  const { origin, hasCustomText = false } = workspace
  storeProgram({
    key: context.key,
    text: context.initialText,
    played: getProgramText(workspace),
    ...getStoredProgram(context.key),
    title: context.challenge?.title ?? origin.title,
    ...(!isOwnAttempt(context) && { scenario: origin, hasSentWords: hasCustomText }),
    ...change,
  })
}

/** Replaces the program's text, and saves the old text as a separate program unless a copy exists. */
export function overwriteProgram(context: EditingContext, workspace: Workspace, text: string): void {
  const stored = getStoredProgram(context.key)
  const others = [...useStoredPrograms.getState().programs.values()].filter(({ key }) => key !== context.key)
  const known = [text, context.challenge?.starter, ...others.map((other) => other.text)]
  if (stored && !known.includes(stored.text)) {
    const { title } = stored
    const scenario =
      stored.scenario ??
      (context.challenge ? buildChallengeScenario(context.challenge, stored.played) : workspace.origin)
    storeProgram({ ...stored, key: createProgramKey(), title: strings.earlier({ title }), scenario })
  }
  updateProgram(context, workspace, { text })
}

export interface ProgramEditingProps {
  readonly context: EditingContext
  readonly text: string
}

/** Replaces the program's text and shows a toast with Undo. */
export function replaceProgramText(
  { context, text }: ProgramEditingProps,
  workspace: Workspace,
  newText: string,
): void {
  overwriteProgram(context, workspace, newText)
  useUi.getState().showToast({ text: strings.replaced(), undo: () => updateProgram(context, workspace, { text }) })
}

import { create } from 'zustand'
import type { GradingAssignment } from '#teach/grading/assignment.ts'
import { withWeights } from '#teach/grading/assignment-weights.ts'
import type { AssignmentGuess } from '#teach/grading/lms/assignment-guess.ts'
import type { ClassSubmissions } from '#teach/grading/lms/class-submissions.ts'
import type { SubmissionResult } from '#visualizer/lessons/submission.ts'
import { isSameJsonValue } from '#engine/lib/json-equality.ts'
import {
  deleteStoredSession,
  loadSessionContents,
  loadGradingSessions,
  storeGradingFiles,
  storeSubmissionResult,
  storeGradingSession,
  type GradingSession,
  type GradingSessionFile,
} from './database.ts'
import { gradeClassInWorkers, listGradingJobs, readSubmissionsInWorker } from './grading-jobs.ts'
import { partitionFiles } from './picked-files.ts'

interface GradebookState {
  readonly session: GradingSession
  readonly others: readonly GradingSession[]
  readonly files: readonly GradingSessionFile[]
  readonly submissions: ClassSubmissions | undefined
  readonly guess: AssignmentGuess
  /** The exercises of a dropped lecture file. */
  readonly dropped: readonly GradingAssignment[]
  /** For each row, its key in `results`. */
  readonly keys: readonly string[]
  readonly results: ReadonlyMap<string, SubmissionResult>
  readonly isBusy: boolean
  readonly error: string | undefined
}

const createSession = (): GradingSession => ({
  id: crypto.getRandomValues(new Uint32Array(2)).join('-'),
  savedAt: 0,
  seed: 0,
})
const noFiles = { files: [], submissions: undefined, guess: {} }

export const useGradebook = create<GradebookState>()(() => ({
  ...noFiles,
  session: createSession(),
  others: [],
  dropped: [],
  keys: [],
  results: new Map(),
  isBusy: true,
  error: undefined,
}))
const { getState, setState } = useGradebook

let stopGrading: (() => void) | undefined

/** Applies a change that affects the results, and grades the rows that have none yet. */
function setStateAndGrade(change: Partial<GradebookState>): void {
  stopGrading?.()
  const { session, submissions, results } = { ...getState(), ...change }
  const assignment = session.assignment && withWeights(session.assignment, session.weights)
  const jobs = assignment && submissions && listGradingJobs(assignment, session.seed, submissions.rows)
  setState({ ...change, keys: jobs?.keys ?? [] })
  stopGrading =
    jobs &&
    gradeClassInWorkers(jobs, results, (key, result, isFinal) => {
      setState((state) => ({ results: new Map(state.results).set(key, result) }))
      if (isFinal) void storeSubmissionResult(session.id, key, result)
    })
}

async function runAction(action: () => Promise<void>): Promise<void> {
  setState({ isBusy: true, error: undefined })
  try {
    await action()
  } catch (error) {
    setState({ error: error instanceof Error ? error.message : String(error) })
  }
  setState({ isBusy: false })
}

const read = async (files: readonly GradingSessionFile[]) =>
  files.length === 0 ? noFiles : { files, ...(await readSubmissionsInWorker(files)) }

/** Shows a session, and resumes its grading. */
async function show(session: GradingSession): Promise<void> {
  const { files = [], results = new Map() } = (await loadSessionContents(session.id)) ?? {}
  const others = (await loadGradingSessions()).filter(({ id }) => id !== session.id)
  setStateAndGrade({ ...noFiles, session, others, files, results })
  setStateAndGrade(await read(files))
}

/** Actions run one at a time, after the last session has been restored. */
let queue = runAction(async () => show((await loadGradingSessions())[0] ?? createSession()))
const enqueue = (action: () => Promise<void>): Promise<void> => (queue = queue.then(() => runAction(action)))

export function updateGradingSession(change: Partial<GradingSession>): void {
  const session = { ...getState().session, ...change, savedAt: Date.now() }
  if ('assignment' in change || 'seed' in change || 'weights' in change) setStateAndGrade({ session })
  else setState({ session })
  void storeGradingSession(session)
}

/** Sets the shown session's assignment. It waits for a session that is still opening, which would overwrite it. */
export const setAssignment = (assignment: GradingAssignment | undefined): Promise<void> =>
  enqueue(async () => updateGradingSession({ assignment }))

export const switchGradingSession = (session: GradingSession): Promise<void> =>
  enqueue(async () => {
    await show(session)
    updateGradingSession({})
  })

export const startGradingSession = (): Promise<void> => enqueue(() => show(createSession()))

export const deleteGradingSession = (): Promise<void> =>
  enqueue(async () => {
    stopGrading?.()
    await deleteStoredSession(getState().session.id)
    await show(createSession())
  })

/** Identifies an assignment across edits of its goal or questions. */
const getIdentity = (assignment: GradingAssignment) => [
  assignment.kind,
  assignment.title,
  assignment.kind === 'goal' && [assignment.part.scenario ?? '', assignment.part.run ?? ''],
]

/** Assigns the current files to `assignment` if they have none. Otherwise opens or starts that assignment's session. */
export const selectAssignment = (assignment: GradingAssignment): Promise<void> =>
  enqueue(async () => {
    const { session, others, files } = getState()
    const isWaiting = !session.assignment && files.length > 0
    const existing = [session, ...others].find(
      (other) => other.assignment && isSameJsonValue(getIdentity(other.assignment), getIdentity(assignment)),
    )
    if (!isWaiting && existing !== session) await show(existing ?? createSession())
    updateGradingSession({ assignment })
  })

/** Replaces the session's files. If they cannot be read, throws and changes nothing. */
async function setFiles(files: readonly GradingSessionFile[]): Promise<void> {
  const content = await read(files)
  updateGradingSession({})
  await storeGradingFiles(getState().session.id, files)
  setStateAndGrade(content)
}

const HOUR_MS = 3_600_000
const isTable = ({ name }: GradingSessionFile): boolean => /\.[ct]sv$/i.test(name)

/** Returns true if the session has no files, was just given a table that lacks work, or submissions that lack a table. */
function completesSession(added: readonly GradingSessionFile[]): boolean {
  const { session, files, submissions } = getState()
  const rows = submissions?.rows ?? []
  const lacksWork =
    rows.some(({ result, damage }) => damage || result?.status === 'not-graded') || rows.every(({ result }) => result)
  const isWaiting = Date.now() - session.savedAt < HOUR_MS && (lacksWork || !files.some(isTable))
  return files.every((file) => isWaiting && added.every((other) => isTable(other) !== isTable(file)))
}

/** Adds submissions, tables and assignment files. `isNewClass` starts a new session unless they complete this one. */
export const addGradebookFiles = (picked: readonly File[], isNewClass = false): Promise<void> =>
  enqueue(async () => {
    const { assignments, files } = await partitionFiles(picked)
    if (isNewClass && !completesSession(files)) await show(createSession())
    if (assignments.length > 0) {
      setState({ dropped: assignments })
      updateGradingSession({ assignment: assignments.length === 1 ? assignments[0] : undefined })
    }
    // A table or an archive that is added twice is listed once.
    const isReplaced = (old: GradingSessionFile) =>
      /\.(?:zip|[ct]sv)$/i.test(old.name) &&
      files.some(({ name, blob }) => name === old.name && blob.size === old.blob.size)
    if (files.length > 0) await setFiles([...getState().files.filter((file) => !isReplaced(file)), ...files])
  })

export const removeGradebookFiles = (removed: readonly GradingSessionFile[]): Promise<void> =>
  enqueue(() => setFiles(getState().files.filter((file) => !removed.includes(file))))

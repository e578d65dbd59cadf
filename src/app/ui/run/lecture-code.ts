/** The code that follows a lecture's slides, the clicker and the answers. A sandbox does not wait for it. */
import { create } from 'zustand'

async function importLectureCode() {
  const [{ followLecture }, { createWorkspaceSwitcher, stepToAdjacentSlide }, { answerQuestion }] = await Promise.all([
    import('#teach/ui/lecture/playback/position-sync.ts'),
    import('#teach/ui/lecture/playback/navigation.ts'),
    import('#teach/ui/lecture/playback/questions.ts'),
  ])
  return { followLecture, createWorkspaceSwitcher, stepToAdjacentSlide, answerQuestion }
}

type LectureCode = Awaited<ReturnType<typeof importLectureCode>>

export const useLectureCode = create<{ readonly code?: LectureCode }>()(() => ({}))

export async function loadLectureCode(): Promise<LectureCode> {
  const imported = await importLectureCode()
  const { code = imported } = useLectureCode.getState()
  useLectureCode.setState({ code })
  return code
}

/** Acts at once if the code has loaded. Even a repeated `import()` waits for a task, so the next input could overtake it. */
export function withLectureCode(action: (code: LectureCode) => Promise<void>): Promise<void> {
  const { code } = useLectureCode.getState()
  return code ? action(code) : loadLectureCode().then(action)
}

import { useEffect, useState } from 'react'
import { getAssignmentFingerprint } from '#practice/grading/questions.ts'
import { countPracticeQuestions, type PracticeAssignment } from '#practice/grading/assignment.ts'
import { decodePracticeLink, encodePracticeLink } from '#practice/grading/link.ts'
import { normalizeStudentId } from '#engine/lib/student-id.ts'
import type { QuestionAnswer } from '#practice/questions/question-type.ts'
import { ShareLinkError } from '#visualizer/share/link/error.ts'
import { workStorageItem } from '#visualizer/player/ui/state/work-storage.ts'

/** Returns the contents of a link, or the reason why it cannot be read. */
export function tryDecodePracticeLink(text: string) {
  try {
    return decodePracticeLink(text)
  } catch (error) {
    if (error instanceof ShareLinkError) return { kind: 'error', message: error.message } as const
    throw error
  }
}

const getStorageItem = (key: string) => workStorageItem('localStorage', key, 'answers')

function readDraft(key: string): readonly QuestionAnswer[] {
  const draft = tryDecodePracticeLink(getStorageItem(key).read() ?? '')
  return draft.kind === 'submission' ? draft.answers : []
}

/** Keeps a student's answers in `localStorage`, as a link. The caller must remount if an argument changes. */
export function useAssignmentDraft(assignment: PracticeAssignment, studentId: string) {
  const key = `faultline.practice-draft.${getAssignmentFingerprint(assignment)}${normalizeStudentId(studentId)}`
  const [stored, setStored] = useState(() => readDraft(key))
  useEffect(() => {
    const followOtherTab = (event: StorageEvent) => event.key === key && setStored(readDraft(key))
    addEventListener('storage', followOtherTab)
    return () => removeEventListener('storage', followOtherTab)
  }, [key])
  const answers = Array.from({ length: countPracticeQuestions(assignment) }, (_, i) => stored[i] ?? {})
  const encode = (all: readonly QuestionAnswer[]) =>
    encodePracticeLink({ kind: 'submission', assignment, studentId, answers: all })
  const setAnswer = (index: number, answer: QuestionAnswer) => {
    const next = answers.with(index, answer)
    setStored(next)
    getStorageItem(key).write(encode(next))
  }
  return { answers, setAnswer, createLink: () => encode(answers) }
}

import { generateAssignedQuestions } from '../../practice/assignments/question-sheets.ts'
import type { AssignedQuestion, QuestionSheetSpec } from '../../practice/assignments/question-sheets.ts'
import { formatMoodleBank, formatMoodleQuestion } from '../../practice/assignments/moodle-xml.ts'
import type { QuestionCatalogEntry } from '../../practice/questions/question-catalog.ts'
import { loadLatestQuestionType } from '../../practice/questions/question-registry.ts'
import { downloadText, toSafeFileName } from '../../ui/browser/download.ts'
import { runLongTask } from '../../ui/state/long-task.ts'
import { runTimeSliced } from '../../ui/state/time-slicing.ts'
import { createAnswerKeyEntry, createPrintedQuestion, createStudentSheet, openPrintDialog } from './printout.ts'

export interface QuestionSheetRequest extends Omit<QuestionSheetSpec, 'types'> {
  readonly entries: readonly QuestionCatalogEntry[]
}

export const countRequestedQuestions = ({ entries, questionsPerType, students }: QuestionSheetRequest): number =>
  entries.length * questionsPerType * students.length

/** Generates the questions in time slices, with a progress bar. Rejects with an `AbortError` if the user cancels. */
const forEachQuestion = (request: QuestionSheetRequest, visit: (question: AssignedQuestion) => void): Promise<void> =>
  runLongTask('Generating questions…', async (signal, report) => {
    const types = await Promise.all(request.entries.map(loadLatestQuestionType))
    const questions = generateAssignedQuestions({ ...request, types })
    let count = 0
    await runTimeSliced(
      () => {
        const next = questions.next()
        if (next.done || signal.aborted) return true
        visit(next.value)
        count++
        return false
      },
      () => report(count / countRequestedQuestions(request)),
    )
  })

export async function printQuestionSheetsOrKey(request: QuestionSheetRequest, kind: 'sheets' | 'key'): Promise<void> {
  const title = kind === 'key' ? `Answer key: ${request.name}` : request.name
  const sections = request.students.map((student) => createStudentSheet(title, student))
  await forEachQuestion(request, (question) => {
    const section = sections[question.student]
    section?.append(
      (kind === 'key' ? createAnswerKeyEntry : createPrintedQuestion)(question, section.childElementCount),
    )
  })
  openPrintDialog(sections, kind)
}

export async function downloadMoodleBank(request: QuestionSheetRequest): Promise<void> {
  const questions: { title: string; xml: string }[] = []
  await forEachQuestion(request, (question) =>
    questions.push({ title: question.entry.title, xml: formatMoodleQuestion(question) }),
  )
  downloadText(toSafeFileName(request.name, 'xml'), formatMoodleBank(request.name, questions), 'application/xml')
}

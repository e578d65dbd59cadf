/** Chooses the questions of a mock exam. */
import type { Chapter } from '#content/course/definition.ts'
import { createSequentialRng } from '#core/engine/primitives/keyed-rng.ts'
import { sum } from '#lib/lists.ts'
import { isRecallType } from '#practice/questions/catalog.ts'
import { loadTopicTypes, type LoadedQuestionType } from '#practice/questions/question-registry.ts'
import type { GeneratedQuestionRef } from '#practice/questions/url.ts'
import { generateAssignedQuestions } from './question-sheets.ts'

const MINUTES_PER_MARK = 1.5
/** Generated questions get this share of the marks. They get more only if the recall questions run out. */
const GENERATED_SHARE = 0.6
const MAX_QUESTIONS_PER_TYPE = 3

interface Candidate {
  readonly chapter: string
  readonly topic: string
  readonly loaded: LoadedQuestionType
}

const countMarks = (questions: readonly Candidate[]): number => sum(questions.map(({ loaded }) => loaded.entry.marks))

/**
 * Adds candidates that fit into `marks`, until the exam has `enoughMarks`. The least covered topic goes first, and then
 * the least covered chapter.
 */
function fillExam(
  start: readonly Candidate[],
  candidates: readonly Candidate[],
  marks: number,
  enoughMarks = marks,
): Candidate[] {
  const chosen = [...start]
  const countShared = (key: keyof Candidate, candidate: Candidate) =>
    chosen.filter((other) => other[key] === candidate[key]).length
  const compareBy = (key: keyof Candidate, a: Candidate, b: Candidate) => countShared(key, a) - countShared(key, b)
  while (countMarks(chosen) < enoughMarks) {
    const marksLeft = marks - countMarks(chosen)
    const [next] = candidates
      .filter((candidate) => {
        const { entry } = candidate.loaded
        const limit = isRecallType(entry.id) ? 1 : MAX_QUESTIONS_PER_TYPE
        return entry.marks <= marksLeft && countShared('loaded', candidate) < limit
      })
      .toSorted((a, b) => compareBy('topic', a, b) || compareBy('loaded', a, b) || compareBy('chapter', a, b))
    if (!next) break
    chosen.push(next)
  }
  return chosen
}

async function loadCandidates(chapters: readonly Chapter[]): Promise<Candidate[]> {
  const byTopic = chapters.flatMap((chapter) =>
    chapter.topics.map(async (topic) =>
      (await loadTopicTypes(topic)).map((loaded) => ({ chapter: chapter.id, topic: topic.id, loaded })),
    ),
  )
  return (await Promise.all(byTopic)).flat()
}

/**
 * Returns questions of exam size in the order of the course, and the time for them. That is less than `minutes` if the
 * chapters have too few questions.
 */
export async function planMockExam(
  chapters: readonly Chapter[],
  minutes: number,
  seed: number,
): Promise<{ readonly questions: readonly GeneratedQuestionRef[]; readonly minutes: number }> {
  const candidates = await loadCandidates(chapters)
  const shuffled = createSequentialRng(seed, 'exam').shuffle(candidates)
  const recall = shuffled.filter(({ loaded }) => isRecallType(loaded.entry.id))
  const generated = shuffled.filter((candidate) => !recall.includes(candidate))
  const marks = Math.floor(minutes / MINUTES_PER_MARK)
  const start = fillExam([], generated, marks * GENERATED_SHARE)
  // Recall questions go last, because their single marks fill any gap.
  const chosen = fillExam(fillExam(start, generated, marks, marks - countMarks(recall)), recall, marks)
  const questions = candidates.flatMap((candidate) => {
    const questionsPerType = chosen.filter((other) => other === candidate).length
    const sheet = { name: String(seed), secret: '', types: [candidate.loaded], questionsPerType, students: [''] }
    return questionsPerType === 0 ? [] : [...generateAssignedQuestions({ ...sheet, size: 'exam' })]
  })
  return {
    questions: questions.map(({ address }) => address),
    minutes: Math.ceil(countMarks(chosen) * MINUTES_PER_MARK),
  }
}

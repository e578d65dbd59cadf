import { getWorksheetEditor } from '#practice/cases/editor-registry.ts'
import { worksheetKindIds } from '#practice/cases/kind-ids.ts'
import { loadWorksheetCase } from '#practice/cases/kind-registry.ts'
import { questionCatalog } from '#practice/questions/catalog.ts'
import { loadLatestQuestionType } from '#practice/questions/question-registry.ts'
import { generateQuestion } from '#practice/questions/question-type.ts'
import { measureMs } from './measurement.ts'
import type { BenchResult } from './result.ts'

const SEED_COUNT = 300

/** Times each question with its key. */
export async function* benchQuestionGeneration(): AsyncGenerator<BenchResult> {
  for (const entry of questionCatalog) {
    const { type } = await loadLatestQuestionType(entry)
    for (const size of ['short', 'exam'] as const) {
      const times = Array.from({ length: SEED_COUNT }, (_, seed) =>
        measureMs(() => type.getKey(generateQuestion(type, seed, size))),
      ).toSorted((a, b) => a - b)
      const getPercentile = (percent: number) => times[Math.ceil((SEED_COUNT * percent) / 100) - 1] ?? NaN
      yield { label: `${entry.id}, ${size}, median`, value: getPercentile(50), unit: 'ms', atMost: 50 }
      yield { label: `${entry.id}, ${size}, 99th percentile`, value: getPercentile(99), unit: 'ms', atMost: 250 }
    }
  }
}

/** Solves and explains each example once, without a warm-up, as the worksheet does. */
export async function* benchWorksheetSolvers(): AsyncGenerator<BenchResult> {
  for (const id of worksheetKindIds) {
    const cases = await Promise.all(getWorksheetEditor(id).examples.map(({ text }) => loadWorksheetCase(text)))
    const times = cases.map(({ kind, parsed }) => measureMs(() => kind.explain(parsed, kind.solve(parsed), {})))
    yield { label: `${id}, slowest of ${times.length} examples`, value: Math.max(...times), unit: 'ms', atMost: 100 }
  }
}

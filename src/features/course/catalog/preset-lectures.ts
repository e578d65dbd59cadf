import type { Lecture } from '#runtime/lecture/schema.ts'
import { scenarioCards } from '#content/scenario-cards.ts'
import { listTopicItems, topics } from '#content/course/course.ts'
import { courseSchedules, unscheduledTopics, type UniversityCourse } from './syllabi.ts'

const MAX_SCENARIOS = 6

/** Picks a lecture's scenarios, one from each topic in turn. */
function selectScenarios(topicIds: readonly string[]): readonly string[] {
  const byTopic = topicIds.map((topicId) =>
    topics
      .flatMap((topic) => (topic.id === topicId ? listTopicItems(topic, 'watch') : []))
      .filter((id) => scenarioCards.has(id)),
  )
  const rounds = Math.max(...byTopic.map(({ length }) => length))
  const interleaved = Array.from({ length: rounds }, (_, round) => byTopic.flatMap((ids) => ids[round] ?? []))
  return interleaved.flat().slice(0, MAX_SCENARIOS)
}

/** Builds a course's lectures: one per session of its schedule (`steps`) and per unscheduled topic (`others`). */
export function buildCourseLectures(
  course: UniversityCourse,
): Readonly<Record<'steps' | 'others', readonly Lecture[]>> {
  const schedule = courseSchedules[course]
  const unit = schedule?.per === 'lecture' ? 'Lecture' : 'Week'
  return {
    steps: (schedule?.steps ?? []).map(({ subject, topics: topicIds }, index) =>
      createLecture(`${unit} ${index + 1}: ${subject}`, selectScenarios(topicIds)),
    ),
    others: topics
      .filter(({ id }) => unscheduledTopics[course].includes(id))
      .map(({ id, title }) => createLecture(title, selectScenarios([id]))),
  }
}

export const getPresetLectures = (): readonly Lecture[] => [
  createLecture('Introduction in one lecture', ['A1', 'B2', 'C1', 'D2', 'E2', 'H1', 'G1']),
  createLecture('Replication and Raft', ['E1', 'E2', 'E3', 'F12', 'F1', 'F2', 'F3']),
  createLecture('Real outages', ['E4', 'E5', 'E6', 'F5']),
  createLecture('Database case study: VoltDB', ['J1', 'J2', 'J3', 'J4', 'J5', 'J6', 'J7', 'J8']),
  createLecture('Exam review', ['D6', 'D7', 'F2', 'F3', 'F7', 'G3', 'H6', 'I5', 'I6']),
]

const createLecture = (title: string, scenarios: readonly string[]): Lecture => ({
  lecture: 1,
  title,
  parts: scenarios.map((scenario) => ({ scenario })),
})

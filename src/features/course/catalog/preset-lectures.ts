import type { Lecture } from '../../../runtime/lecture/schema.ts'
import { scenarioCards } from '../../../content/scenario-cards.ts'
import { courseTopics, type UniversityCourse } from './course-topics.ts'

/** One week or lecture in a university course's schedule, with the ids of the topics that it covers. */

interface CourseSession {
  readonly subject: string
  readonly topics: readonly string[]
}

interface CourseSchedule {
  readonly per: 'week' | 'lecture'
  readonly source: { readonly title: string; readonly url: string }
  readonly steps: readonly CourseSession[]
}

export const courseSchedules: Partial<Record<UniversityCourse, CourseSchedule>> = {
  'MIT 6.5840': {
    per: 'week',
    source: {
      title: 'the spring 2025 schedule, up to the March exam',
      url: 'https://pdos.csail.mit.edu/6.824/schedule.html',
    },
    steps: [
      { subject: 'MapReduce, remote procedure calls', topics: ['mapreduce', 'rpc', 'why'] },
      { subject: 'Primary–backup replication, linearizability', topics: ['primary-backup', 'linearizability'] },
      { subject: 'Raft leader election', topics: ['raft', 'election'] },
      { subject: 'Raft logs and snapshots', topics: ['raft', 'smr'] },
      { subject: 'GFS, ZooKeeper', topics: ['files', 'coordination'] },
      { subject: 'Distributed transactions', topics: ['commit', 'locking', 'isolation'] },
      { subject: 'Spanner', topics: ['spanner'] },
    ],
  },
  Cambridge: {
    per: 'lecture',
    source: { title: 'the 2025/26 lecture notes', url: 'https://github.com/ept/dist-sys' },
    steps: [
      { subject: 'Introduction, availability, RPC', topics: ['availability', 'rpc', 'why'] },
      { subject: 'Models of distributed systems', topics: ['generals', 'byzantine', 'models', 'detectors'] },
      { subject: 'Time, clocks and ordering', topics: ['clocks', 'lamport', 'vectors'] },
      { subject: 'Broadcast', topics: ['broadcast', 'gossip'] },
      { subject: 'Replication', topics: ['quorums', 'retries', 'smr'] },
      { subject: 'Replica consistency', topics: ['commit', 'linearizability'] },
      { subject: 'Consensus', topics: ['raft', 'paxos', 'election'] },
      { subject: 'Eventual consistency', topics: ['eventual', 'crdt', 'cap'] },
    ],
  },
  'UW CSE 452': {
    per: 'week',
    source: {
      title: 'the winter 2025 lecture list, up to March',
      url: 'https://courses.cs.washington.edu/courses/cse452/25wi/calendar/lecturelist.html',
    },
    steps: [
      { subject: 'RPC, primary–backup replication', topics: ['rpc', 'why', 'primary-backup'] },
      { subject: 'Primary–backup replication, logical clocks', topics: ['primary-backup', 'lamport'] },
      { subject: 'Vector clocks', topics: ['vectors'] },
      { subject: 'State machine replication, Paxos', topics: ['smr', 'paxos'] },
      { subject: 'Multi-Paxos, memory consistency', topics: ['paxos', 'linearizability'] },
      { subject: 'Memory consistency, caches', topics: ['caching', 'sessions'] },
      { subject: 'Sharding, two-phase commit', topics: ['sharding', 'commit'] },
      { subject: 'Non-blocking two-phase commit', topics: ['commit'] },
      { subject: 'Microservices', topics: ['services'] },
    ],
  },
}

const MAX_SCENARIOS = 6

/** Picks a lecture's scenarios, one from each topic in turn. Prefers scenarios that list the topic first. */
function selectScenarios(topicIds: readonly string[]): readonly string[] {
  const byTopic = topicIds.map((topic) => {
    const cards = [...scenarioCards.values()].filter((card) => card.topics?.includes(topic))
    return cards.toSorted((a, b) => Number(b.topics?.[0] === topic) - Number(a.topics?.[0] === topic))
  })
  const rounds = Math.max(...byTopic.map(({ length }) => length))
  const interleaved = Array.from({ length: rounds }, (_, round) =>
    byTopic.flatMap((cards) => cards[round]?.id ?? []),
  ).flat()
  return [...new Set(interleaved)].slice(0, MAX_SCENARIOS)
}

/** Returns the topics that a course teaches but that are missing from its schedule here. */
function getUnscheduledTopics(course: UniversityCourse): readonly string[] {
  const planned = new Set(courseSchedules[course]?.steps.flatMap((step) => step.topics))
  return Object.keys(courseTopics).filter((id) => courseTopics[id]?.courses.includes(course) && !planned.has(id))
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
    others: getUnscheduledTopics(course).map((topic) =>
      createLecture(courseTopics[topic]?.title ?? '', selectScenarios([topic])),
    ),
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

/** Returns the title of a built-in scenario, or `undefined` for an unknown id. */
export const getScenarioTitle = (id: string): string | undefined => scenarioCards.get(id)?.title

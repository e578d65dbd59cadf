import type { Lecture } from '../../runtime/lecture/lecture.ts'
import { scenarioCards } from '../../content/scenario-cards.ts'
import { translate } from '../../lib/i18n.ts'
import { topics, type Course } from './syllabus.ts'
import { strings } from './strings.ts'

/** In which order courses go through their topics, as far as their schedules were read. */

interface Step {
  readonly what: string
  readonly topics: readonly string[]
}

interface Plan {
  readonly per: 'week' | 'lecture'
  readonly source: { readonly title: string; readonly url: string }
  readonly steps: readonly Step[]
}

export const plans: Partial<Record<Course, Plan>> = {
  'MIT 6.5840': {
    per: 'week',
    source: {
      title: 'the schedule of spring 2025, up to the exam in March',
      url: 'https://pdos.csail.mit.edu/6.824/schedule.html',
    },
    steps: [
      { what: 'MapReduce, remote procedure calls', topics: ['mapreduce', 'rpc', 'why'] },
      { what: 'Primary and backup, linearizability', topics: ['primary-backup', 'linearizability'] },
      { what: 'Raft, elections', topics: ['raft', 'election'] },
      { what: 'Raft, logs and snapshots', topics: ['raft', 'smr'] },
      { what: 'GFS, ZooKeeper', topics: ['files', 'coordination'] },
      { what: 'Distributed transactions', topics: ['commit', 'locking', 'isolation'] },
      { what: 'Spanner', topics: ['spanner'] },
    ],
  },
  Cambridge: {
    per: 'lecture',
    source: { title: 'the lecture notes of 2025/26', url: 'https://github.com/ept/dist-sys' },
    steps: [
      { what: 'Introduction, availability, remote calls', topics: ['availability', 'rpc', 'why'] },
      { what: 'Models of distributed systems', topics: ['generals', 'byzantine', 'models', 'detectors'] },
      { what: 'Time, clocks and order', topics: ['clocks', 'lamport', 'vectors'] },
      { what: 'Broadcast', topics: ['broadcast', 'gossip'] },
      { what: 'Replication', topics: ['quorums', 'retries', 'smr'] },
      { what: 'Replica consistency', topics: ['commit', 'linearizability'] },
      { what: 'Consensus', topics: ['raft', 'paxos', 'election'] },
      { what: 'Eventual consistency', topics: ['eventual', 'crdt', 'cap'] },
    ],
  },
  'UW CSE 452': {
    per: 'week',
    source: {
      title: 'the lecture list of winter 2025, up to March',
      url: 'https://courses.cs.washington.edu/courses/cse452/25wi/calendar/lecturelist.html',
    },
    steps: [
      { what: 'Remote procedure calls, primary and backup', topics: ['rpc', 'why', 'primary-backup'] },
      { what: 'Primary and backup, virtual clocks', topics: ['primary-backup', 'lamport'] },
      { what: 'Vector clocks', topics: ['vectors'] },
      { what: 'State machine replication, Paxos', topics: ['smr', 'paxos'] },
      { what: 'Multi-Paxos, memory consistency', topics: ['paxos', 'linearizability'] },
      { what: 'Memory consistency, caches', topics: ['caching', 'sessions'] },
      { what: 'Sharding, two-phase commit', topics: ['sharding', 'commit'] },
      { what: 'Two-phase commit that does not block', topics: ['commit'] },
      { what: 'Microservices', topics: ['services'] },
    ],
  },
}

/** Nobody shows more in one go. */
const MOST = 6

/** Of each topic in turn: first what is about it most of all, then what touches upon it. */
function scenariosOn(wanted: readonly string[]): readonly string[] {
  const found = wanted.map((topic) => {
    const on = [...scenarioCards.values()].filter((card) => card.topics?.includes(topic))
    return on.toSorted((a, b) => Number(b.topics?.[0] === topic) - Number(a.topics?.[0] === topic))
  })
  const turns = Math.max(...found.map(({ length }) => length))
  const inTurn = Array.from({ length: turns }, (_, turn) => found.flatMap((on) => on[turn]?.id ?? [])).flat()
  return [...new Set(inTurn)].slice(0, MOST)
}

/** What a course teaches, too, in no order that was read. */
function topicsBeside(course: Course): readonly string[] {
  const planned = new Set(plans[course]?.steps.flatMap((step) => step.topics))
  return Object.keys(topics).filter((id) => topics[id]?.courses.includes(course) && !planned.has(id))
}

/** What fits a course: its plan, and what else it teaches. Where nothing is here yet, there are no parts. */
export function stepsOf(course: Course): Readonly<Record<'steps' | 'others', readonly Lecture[]>> {
  const plan = plans[course]
  const titled = strings[plan?.per === 'lecture' ? 'lectureNumber' : 'week']
  return {
    steps: (plan?.steps ?? []).map(({ what, topics: wanted }, place) =>
      lectureOf(titled({ number: place + 1, what: translate(what) }), scenariosOn(wanted)),
    ),
    others: topicsBeside(course).map((topic) => lectureOf(translate(topics[topic]?.title ?? ''), scenariosOn([topic]))),
  }
}

/** Ready orders for an occasion. */
export const readyLectures = (): readonly Lecture[] => [
  lectureOf(strings.oneLecture(), ['A1', 'B2', 'C1', 'D2', 'E2', 'H1', 'G1']),
  lectureOf(strings.incidentLunch(), ['E4', 'E5', 'E6', 'F5']),
  lectureOf(strings.wholeDatabase(), ['J1', 'J2', 'J3', 'J4', 'J5', 'J6', 'J7', 'J8']),
  lectureOf(strings.examRevision(), ['D6', 'D7', 'F2', 'F3', 'F7', 'G3', 'H6', 'I5', 'I6']),
]

const lectureOf = (title: string, scenarios: readonly string[]): Lecture => ({
  lecture: 1,
  title,
  parts: scenarios.map((scenario) => ({ scenario })),
})

/** Undefined for what is not in the catalogue. */
export function titleOf(id: string): string | undefined {
  const card = scenarioCards.get(id)
  return card && translate(card.title)
}

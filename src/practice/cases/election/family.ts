import { joinWithAnd } from '#lib/format-text.ts'
import type { WorksheetAnswer, WorksheetAnswerSection } from '../case-kind.ts'
import { formatMs, formatTime, getDefaultDelayMs, getProcessName, toProcess } from '../timing/model.ts'
import type { TimedCase, TimedFamily, TimedResult } from '../timing/model.ts'
import { TIMEOUT_RANGE_MS } from '../timing/parse.ts'

const STARTS = ['startsRing', 'restartsRing', 'startsBully', 'suspects', 'recovers', 'takesOver', 'getsNoCoordinator']
const WINS = ['winsRing', 'leadsAlone', 'isHighest', 'getsNoAnswer']

const toTimeoutMs = (ms: number): number => Math.max(TIMEOUT_RANGE_MS[0], Math.min(ms, TIMEOUT_RANGE_MS[1]))

function getAnswerTimeoutMs(parsed: TimedCase): number {
  const delays = parsed.links.flatMap(({ delayMs }) => (delayMs === 'lost' ? [] : delayMs))
  return parsed.settings.timeout ?? toTimeoutMs(2 * Math.max(getDefaultDelayMs(parsed), ...delays))
}

const getCoordinatorTimeoutMs = (parsed: TimedCase): number =>
  parsed.settings['coordinator-timeout'] ?? toTimeoutMs(3 * getAnswerTimeoutMs(parsed))

function explain(parsed: TimedCase, { events }: TimedResult): WorksheetAnswerSection {
  const firstLeader = parsed.algorithm.isRing ? null : (parsed.processes.at(-1)?.name ?? null)
  const ends = parsed.processes.map(({ name, id }) => {
    const last = events.findLast(({ process }) => process === name)
    return { name, id, last, isDown: last?.event === 'crashes', leader: last ? last.value : firstLeader }
  })
  const wins = events.filter(({ event }) => event === 'wins')
  const answers: WorksheetAnswer[] = wins.map(({ process, time }) => ({
    statement: `${process} is elected at ${formatTime(parsed, time)}`,
  }))
  const running = ends.filter(({ isDown }) => !isDown)
  const leaders = [...new Set(running.flatMap(({ leader }) => leader ?? []))]
  const uninformed = running.flatMap(({ name, leader }) => (leader === null ? name : []))
  if (wins.length === 0) answers.push({ statement: 'No process is elected', verdict: 'no' })
  else if (leaders.length > 1)
    answers.push({ statement: `At the end, the processes disagree: they name ${joinWithAnd(leaders)}`, verdict: 'no' })
  else if (uninformed.length > 0)
    answers.push({ statement: `The final result does not reach ${joinWithAnd(uninformed)}` })
  else if (running.length > 0) {
    const time = Math.max(...running.map(({ last }) => last?.time ?? 0))
    answers.push({
      statement: `From ${formatTime(parsed, time)} on, all running processes name ${leaders[0]} as the leader`,
    })
  }
  for (const { name } of ends.filter((end) => end.isDown && leaders.includes(end.name)))
    answers.push({
      statement: `The leader ${name} has crashed, and no election replaces it`,
      verdict: 'no',
      reason:
        "The worksheet has no failure detector. To start another election, write a line with 'starts' and a time.",
    })
  const rows = ends.map(({ name, id, last, isDown, leader }) => [
    name,
    `${id}`,
    isDown ? 'has crashed' : (leader ?? '–'),
    isDown || leader !== null ? `${last?.time ?? 0}` : '–',
  ])
  return { title: 'Result', answers, table: [['Process', 'Id', 'Its leader', 'Since'], ...rows] }
}

function listRingAssumptions(parsed: TimedCase): WorksheetAnswer[] {
  const { processes, actions, settings } = parsed
  const order = [...processes, ...processes.slice(0, 1)].map(({ name }) => name).join(' → ')
  const direction = { statement: `Messages travel ${order}` }
  if (settings.timeout !== undefined) {
    const reason =
      'Every message gets an ACK, which is counted but is not part of Chang–Roberts. A process that skips the candidate restarts the election.'
    return [
      direction,
      {
        statement: `A process skips a successor that sends no ACK within ${formatMs(parsed, settings.timeout)}`,
        reason,
      },
    ]
  }
  if (!actions.some(({ verb }) => verb === 'crash')) return [direction]
  const reason =
    "Chang–Roberts assumes that no process crashes. Leave the process out of the ring, or add a line such as 'timeout 5' to skip it."
  return [direction, { statement: 'A message to a crashed process is lost', reason }]
}

const listBullyAssumptions = (parsed: TimedCase): WorksheetAnswer[] => [
  {
    statement: `A process waits ${formatMs(parsed, getAnswerTimeoutMs(parsed))} for an ANSWER, and then ${formatMs(parsed, getCoordinatorTimeoutMs(parsed))} for COORDINATOR`,
    reason:
      "The lines 'timeout' and 'coordinator-timeout' set these times. A message that arrives exactly at the timeout is in time.",
  },
  {
    statement: 'At the start, the process with the highest id is the coordinator',
    reason:
      "A process that 'notices' its crash sends it no ELECTION. A process that 'starts', or that takes over an election, sends ELECTION to all higher ids, even crashed ones.",
  },
]

export const electionFamily: TimedFamily = {
  id: 'election',
  algorithms: [
    {
      value: 'chang-roberts',
      label: 'Chang–Roberts',
      aliases: ['ring', 'Chang and Roberts'],
      knobs: { algorithm: 'chang-roberts' },
      settings: ['timeout'],
      rules:
        'The highest id wins. A process forwards a larger id. It replaces a smaller id with its own, or discards it if it is already a participant. ELECTED then goes once around the ring.',
      isFifo: true,
      isRing: true,
    },
    {
      value: 'bully',
      label: 'Bully algorithm',
      knobs: { algorithm: 'bully' },
      settings: ['timeout', 'coordinator-timeout'],
      rules:
        'The highest id wins, and sends COORDINATOR to all lower ids. A process answers every ELECTION, but starts no second election while its own is running or has just ended. Some courses write OK for ANSWER.',
    },
  ],
  verbs: ['start', 'notice', 'crash', 'restart'],
  example: 'P1 starts at 0',
  messageTypes: ['election', 'elected', 'answer', 'coordinator', 'ack'],
  refusals: {
    alreadyElecting: 'The process is already taking part in an election.',
    isCoordinator: 'The process is the coordinator itself.',
  },
  getKnobs(parsed) {
    const ids = parsed.processes.map(({ id }) => id).join(' ')
    const { timeout } = parsed.settings
    if (!parsed.algorithm.isRing)
      return { ids, answerTimeoutMs: getAnswerTimeoutMs(parsed), coordinatorTimeoutMs: getCoordinatorTimeoutMs(parsed) }
    return { ids, ...(timeout !== undefined && { skipCrashed: true, discardSuspected: true, ackTimeoutMs: timeout }) }
  },
  toOperation: ({ algorithm }, { verb }) => ({ op: verb === 'notice' && !algorithm.isRing ? 'detect' : 'elect' }),
  readNote(parsed, { note, node, values }) {
    if (STARTS.includes(note)) return { event: 'starts', value: null }
    if (WINS.includes(note)) return { event: 'wins', value: getProcessName(parsed, toProcess(node)) }
    if (note === 'accepts') return { event: 'learns', value: getProcessName(parsed, toProcess(values['from'])) }
    const leader = note === 'learnsLeader' && parsed.processes.find(({ id }) => id === values['id'])
    return leader ? { event: 'learns', value: leader.name } : undefined
  },
  explain,
  listAssumptions: (parsed) => (parsed.algorithm.isRing ? listRingAssumptions(parsed) : listBullyAssumptions(parsed)),
}

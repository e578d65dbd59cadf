import { joinWithAnd } from '#engine/lib/format-text.ts'
import { getMajoritySize } from '#practice/cases/quorums.ts'
import { drawRaftLogGrid, drawLogNotes, layOutRaftLogGrid } from '#practice/cases/raft/draw.ts'
import { explainElectability } from '#practice/cases/raft/explain.ts'
import { compareLogRecency, getLastLogTerm, type RaftLogTerms } from '#practice/cases/raft/logs.ts'
import { serializeRaftCase, type RaftCase, type RaftCaseServer } from '#practice/cases/raft/notation.ts'
import { toElectionScenario } from '#practice/cases/raft/scenarios.ts'
import { getElectableServers, getVoters } from '#practice/cases/raft/solve.ts'
import type { FigureShape } from '#practice/figure/figure.ts'
import { createAnswerToggleHandler, getListAnswer, gradeAllOrNothing, isSameAnswer } from '../answers.ts'
import type { QuestionAnswer, QuestionType } from '../question-type.ts'
import { generateReachableLogs, describeRaftCluster, logsToRaftCase } from './random-raft-logs.ts'

const FIELD = 'electable'

const toAnswer = (servers: readonly RaftCaseServer[]): QuestionAnswer => ({ [FIELD]: servers.map(({ name }) => name) })

/** Answers with another rule for votes. */
const electBy =
  (grantsVote: (candidate: RaftLogTerms, voter: RaftLogTerms) => boolean, countNeeded = getMajoritySize) =>
  ({ servers }: RaftCase) =>
    toAnswer(
      servers.filter(
        (server) =>
          servers.filter((voter) => voter === server || grantsVote(server.log, voter.log)).length >=
          countNeeded(servers.length),
      ),
    )

function getMisjudgedServers(given: RaftCase, answer: QuestionAnswer): readonly RaftCaseServer[] {
  const electable = getElectableServers(given)
  return given.servers.filter(
    (server) => electable.includes(server) !== getListAnswer(answer, FIELD).includes(server.name),
  )
}

const getWeakestWinner = (given: RaftCase): RaftCaseServer =>
  getElectableServers(given).reduce((weakest, next) => (compareLogRecency(next.log, weakest.log) < 0 ? next : weakest))

const DIAGNOSES = {
  'longest-log':
    'You compared lengths. A voter compares the last terms first, and the lengths only if those are equal.',
  'last-term-only': 'You compared only the last terms. If they are equal, the longer log is more up to date.',
  'best-log-only':
    'You chose only the most up-to-date log. A candidate needs a majority of the votes, including its own, and not all of them.',
  'strictly-newer':
    'You required a more up-to-date log. A server also votes for a log that is exactly as up to date as its own.',
}

export const questionType: QuestionType<RaftCase> = {
  traps: ['longest-log', 'last-term-only', 'strictly-newer'],
  misconceptions: {
    'longest-log': { title: 'Thinks that the longest log wins', answer: electBy((a, b) => a.length >= b.length) },
    'last-term-only': {
      title: 'Compares only the last terms',
      answer: electBy((a, b) => getLastLogTerm(a) >= getLastLogTerm(b)),
    },
    'best-log-only': {
      title: 'Thinks that only the most up-to-date log can win',
      answer: electBy(
        (a, b) => compareLogRecency(a, b) >= 0,
        (all) => all,
      ),
    },
    'strictly-newer': {
      title: 'Refuses a vote to an equally up-to-date log',
      answer: electBy((a, b) => compareLogRecency(a, b) > 0),
    },
  },
  generate(random, trap, size) {
    const logs = generateReachableLogs(random, size, size === 'short' ? 5 : 7)
    const given = logsToRaftCase(logs, size)
    if (!given || new Set(logs.map(getLastLogTerm)).size < 3 || getElectableServers(given).length === logs.length)
      return undefined
    // The trap's answer must be wrong, and no earlier misconception may give the same answer.
    const trapped = questionType.misconceptions[trap]?.answer(given) ?? {}
    const first = Object.entries(questionType.misconceptions).find(([, { answer }]) =>
      isSameAnswer(questionType, given, answer(given), trapped),
    )
    return first?.[0] === trap && getMisjudgedServers(given, trapped).length > 0 ? given : undefined
  },
  getPrompt: (given) => ({
    situation: `${describeRaftCluster(given)} Any one of them may start an election in a new term. No other server competes, and no message is lost.`,
    question: 'Which servers can win the next election?',
    instruction: 'Select every server that can win.',
  }),
  getFields: ({ servers }) => [
    {
      id: FIELD,
      label: 'Servers that can win',
      type: 'set',
      isInFigure: true,
      options: servers.map(({ name }) => ({ value: name, label: name })),
    },
  ],
  getKey: (given) => toAnswer(getElectableServers(given)),
  grade(given, answer) {
    const misjudged = getMisjudgedServers(given, answer)
    const reasons = (misjudged.length > 0 ? misjudged : [getWeakestWinner(given)]).map((server) => {
      const { statement, reason } = explainElectability(given, server)
      return `${statement}. ${reason}`
    })
    const winners = joinWithAnd(getElectableServers(given).map(({ name }) => name))
    return gradeAllOrNothing(questionType, given, answer, DIAGNOSES, [
      `The servers that can win are ${winners}.`,
      ...reasons,
    ])
  },
  draw(given, answer, { layout, isChecked }) {
    const grid = layOutRaftLogGrid(given, layout, true)
    const right = grid.getX(grid.columns) + 3
    const misjudged = getMisjudgedServers(given, answer)
    const isChosen = ({ name }: RaftCaseServer) => getListAnswer(answer, FIELD).includes(name)
    const rows = given.servers.flatMap((server, row): FigureShape[] => {
      const box = {
        type: 'rect',
        topLeft: [2, grid.getTop(row) - 2],
        width: right - 2,
        height: grid.height + 4,
      } as const
      const target = {
        id: server.name,
        label: `${server.name}, terms ${server.log.join(' ')}`,
        isPressed: isChosen(server),
      }
      const tone = !isChecked ? 'selected' : misjudged.includes(server) ? 'wrong' : 'right'
      return [
        ...(isChosen(server) ? [{ ...box, fill: 'none', isBold: true, tone } as const] : []),
        ...(layout === 'print' || isChecked ? [] : [{ ...box, fill: 'invisible', target } as const]),
      ]
    })
    const electable = getElectableServers(given)
    const verdicts = (isChecked ? given.servers : []).map((server) => {
      const text = `${electable.includes(server) ? 'wins' : 'loses'}; votes: ${getVoters(given, server)
        .map(({ name }) => name)
        .join(' ')}`
      return { text, isBold: misjudged.includes(server), tone: misjudged.includes(server) ? 'wrong' : 'right' } as const
    })
    const notes = drawLogNotes(given, grid, verdicts, right + 8, grid.bottom + 8)
    const logs = drawRaftLogGrid(
      given,
      grid,
      (server) => ({ isBold: isChosen(server) }),
      () => ({}),
    )
    return {
      width: Math.max(right, notes.right) + 4,
      height: notes.bottom + 2,
      shapes: [...logs, ...rows, ...notes.shapes],
    }
  },
  applyGesture: createAnswerToggleHandler(FIELD),
  toCaseText: serializeRaftCase,
  toScenario: (given, answer) =>
    toElectionScenario(given, getMisjudgedServers(given, answer)[0] ?? getWeakestWinner(given)),
}

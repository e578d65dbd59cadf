import { definePremises, findReadAt, type ResultRules, type Statement } from '#result-kit'
import { results as controller } from '../failover/controller/results.ts'
import { results as election } from '../failover/election/results.ts'
import { results as lease } from '../failover/lease/results.ts'
import { results as monitors } from '../failover/monitors/results.ts'
import { findResponder, hasWrite, type Context } from '../failover/observed-servers.ts'
import type { Config, NoteName } from '../spec.ts'

type Rules = ResultRules<unknown, Config, NoteName>

const rulesByManager: Readonly<Record<Config['manager'], Rules>> = { none: election, controller, monitors, lease }

const QUESTIONS: Readonly<Record<Config['manager'], string>> = {
  none: 'Does exactly one primary accept writes, and does it have every acknowledged write?',
  controller: 'Is there a primary with enough in-sync replicas to commit writes?',
  monitors: 'Do the monitors keep exactly one primary, with every acknowledged write?',
  lease: 'Does exactly one server hold the lease and accept writes?',
}

export const results: Rules = {
  workTimers: ['unpack'],
  premises: definePremises({
    elected: { 'soundsOut|standsAsTold': ['node', 'epoch'] },
    repliesAlone: { 'fellBack|!waitsAgain|!elected|!promoted|!tookOver': ['node'] },
    soundsOut: {},
    tookOver: {},
    rolledBack: {},
    resyncDiscarded: { monitorDemoted: ['node', 'primary'], restartedEmpty: ['node=primary'] },
    leaseAcquired: { leaseExpired: [] },
    monitorPromoted: { monitorsAgree: ['node=monitor'] },
    isrOffline: { isrChanged: ['isr=last'] },
  }),
  question: ({ config }) => QUESTIONS[config.manager],
  clocks: (context) => rulesByManager[context.config.manager].clocks?.(context),
  find: (context) => rulesByManager[context.config.manager].find?.(context) ?? [],
  review: (finding, context) => rulesByManager[context.config.manager].review?.(finding, context),

  explain(statement, context) {
    if (statement.kind === 'violation') return explainViolation(statement, context)
    if (statement.kind === 'unavailable-write') return explainSingleCopy(statement, context)

    return rulesByManager[context.config.manager].explain?.(statement, context)
  },
}

/** An ID is one above the highest that its primary stores, so it can repeat in no other way. */
const REUSED_ID =
  'two rows have the same ID, because a primary that lacked the first row took the next ID from its own rows'

function explainViolation(statement: Statement, context: Context) {
  switch (statement.check) {
    case 'ids-name-one-row':
      return { text: REUSED_ID, remark: statement.fact }
    case 'linearizable':
      return explainStaleRead(statement, context)
    default:
      return undefined
  }
}

function explainStaleRead({ at }: Statement, context: Context) {
  const { run, names, formatRequest } = context
  const read = findReadAt(at, context)
  const server = findResponder(read, context)
  if (!read || !server) return undefined

  const missed = run
    .worldAt(read.calledAt)
    .operations.findLast(({ op, outcome }) => op.op === 'write' && op.key === read.op.key && outcome === 'ok')
  if (!missed || hasWrite(server, missed.op.id)) return undefined

  return `${names(read.client)}’s read is stale, because the primary ${names(server.id)} answers from its own log, which lacks the acknowledged ${formatRequest(missed)}`
}

function explainSingleCopy({ fact, request, what }: Statement, { run }: Context) {
  if (!request || what.is !== 'unavailableWrites' || what.holders.length > 1) return undefined

  const { manager, ack, acks } = run.worldAt(request.calledAt).config as Config
  const isAsync = { none: ack === 'async', controller: acks === '1', monitors: true, lease: true }
  return isAsync[manager] ? { text: fact, remark: 'Replication is asynchronous' } : undefined
}

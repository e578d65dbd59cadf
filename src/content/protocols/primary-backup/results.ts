import { findReadAt, type ComparedResult, type ResultRules } from '#kit'
import { results as controller } from './failover/controller/results.ts'
import { results as election } from './failover/election/results.ts'
import { results as lease } from './failover/lease/results.ts'
import { results as monitors } from './failover/monitors/results.ts'
import { hasWrite, type Context } from './failover/observed-servers.ts'
import { hasLog, isPrimary } from './server.ts'
import type { Config } from './spec.ts'

type Rules = ResultRules<unknown, Config>

const rulesByManager: Readonly<Record<Config['manager'], Rules>> = { none: election, controller, monitors, lease }

const QUESTIONS: Readonly<Record<Config['manager'], string>> = {
  none: 'Does exactly one primary accept writes, and does it have every acknowledged write?',
  controller: 'Is there a primary with enough in-sync replicas to commit writes?',
  monitors: 'Do the monitors keep exactly one primary, with every acknowledged write?',
  lease: 'Does exactly one server hold the lease and accept writes?',
}

export const results: Rules = {
  question: ({ config }) => QUESTIONS[config.manager],
  clocks: (context) => rulesByManager[context.config.manager].clocks(context),
  find: (context) => rulesByManager[context.config.manager].find?.(context) ?? [],
  explain(result, context) {
    if (result.kind === 'violation') return explainViolation(result, context)
    if (result.kind === 'unavailable-write') return explainSingleCopy(result, context)

    // A request may have been blocked before the latest fault, but its reason must be true after that fault.
    const at = result.kind === 'blocked' ? Math.max(result.at, context.from) : result.at
    return rulesByManager[context.config.manager].explain?.({ ...result, at }, context)
  },
}

function explainViolation({ fact, check, at }: ComparedResult, context: Context): string | undefined {
  const { run, names, formatRequest } = context
  if (check === 'one-primary-per-epoch' && !context.config.rules['majority-to-promote'])
    return `${fact}. A backup promotes itself without a majority, so two servers can choose the same term`
  if (check === 'ids-name-one-row')
    return `${fact}. A primary takes the next ID from its own rows, and this one lacked the first row`

  const read = check === 'linearizable' ? findReadAt(at, context) : undefined
  const server = run
    .serversAt(at)
    .filter(hasLog)
    .find(({ id }) => id === (read?.responder ?? read?.op.to))
  if (!read || !server) return undefined

  const missed = run
    .worldAt(read.calledAt)
    .operations.findLast(({ op, outcome }) => op.op === 'write' && op.key === read.op.key && outcome === 'ok')
  if (!missed || hasWrite(server, missed.op.id)) return undefined

  const role = isPrimary(server) ? 'the primary' : 'the backup'
  return `${names(read.client)}’s read is stale, because ${role} ${names(server.id)} answers from its own log, which lacks the acknowledged ${formatRequest(missed)}`
}

function explainSingleCopy({ fact, request, at }: ComparedResult, { config, run }: Context): string | undefined {
  const holders = run
    .serversAt(at)
    .filter(hasLog)
    .filter((server) => request && hasWrite(server, request.op.id))
  const isAsync = { none: config.ack === 'async', controller: config.acks === '1', monitors: true, lease: true }
  return holders.length === 1 && isAsync[config.manager] ? `${fact}. Replication is asynchronous` : undefined
}

import { majorityOf, type InvalidKnobReason, type NodeRoleDisplay, type NodeState, type RunSetup } from '#kit'
import type { Config } from '../../spec.ts'
import type { Failover } from '../failover.ts'
import { arbiterMachine, type ArbiterState } from './arbiter.ts'
import { machine } from './machine.ts'
import { getArbiter, getDataServers, getVoters, parseServerList } from './members.ts'
import type { State } from './server.ts'

function view({ leaf, context }: NodeState<State | ArbiterState>): NodeRoleDisplay {
  const { epoch } = context.disk
  if (!('voters' in context)) return { kind: 'other', epoch, label: `arbiter E${epoch}` }

  const { self, votes, voters } = context
  if (!voters.includes(self)) return { kind: 'follower', epoch, label: `replica E${epoch}`, badge: 'no vote' }
  if (leaf.path === 'primary') return { kind: 'leader', epoch, label: `PRIMARY E${epoch}` }
  if (!leaf.path.startsWith('candidate.')) return { kind: 'follower', epoch, label: `replica E${epoch}` }
  const role = leaf.path === 'candidate.dryRun' ? 'pre-candidate' : 'candidate'
  return {
    kind: 'candidate',
    epoch,
    label: `${role} E${epoch}`,
    badge: `${votes.length}/${majorityOf(voters.length)}`,
  }
}

function validateSetup(config: Config, servers: readonly string[]): InvalidKnobReason | undefined {
  const { neverPromote, nonVoting } = config
  const backups = getDataServers(config, servers).slice(1)

  if (parseServerList(neverPromote, servers).includes(undefined))
    return {
      knob: 'neverPromote',
      found: `"${neverPromote}"`,
      expected: 'a list of existing servers, such as S2',
    }

  if (parseServerList(nonVoting, servers).every((id) => id !== undefined && backups.includes(id))) return undefined
  return {
    knob: 'nonVoting',
    found: `"${nonVoting}"`,
    expected: 'a list of existing servers, without the first one and without an arbiter',
  }
}

/** Returns why a connected majority of the servers may not be enough for progress. */
function getLivenessDisclaimers(config: Config, { servers, getRequesters }: RunSetup) {
  const excluded = config.failover === 'automatic' ? parseServerList(config.neverPromote, servers) : []
  const withExcluded = excluded.length > 0 && 'if servers are excluded from promotion'
  const withNonVoting = getVoters(config, servers).length < servers.length && 'if some servers have no vote'
  const withArbiter =
    getArbiter(config, servers) !== null &&
    config.ack !== 'async' &&
    'with an arbiter, which cannot acknowledge a write'

  // An excluded server that has been primary may have the newest log. It then votes for no other server.
  const mayStayWithoutPrimary = [servers[0], ...getRequesters('promote')].some((id) => excluded.includes(id))

  return {
    'somebody-leads': withExcluded || withNonVoting,
    'enough-answered': withExcluded || withNonVoting || withArbiter,
    'copies-catch-up': mayStayWithoutPrimary && withExcluded,
    'replicas-converge': mayStayWithoutPrimary && withExcluded,
  }
}

/** Failover without a third party: an operator promotes a backup (MySQL, PostgreSQL), or the servers elect one (MongoDB). */
export const election: Failover = {
  machines: [machine, arbiterMachine],
  select: ({ self, members, config }) => (self === getArbiter(config, members) ? arbiterMachine : machine),
  validateSetup,
  disclaimers(config, setup) {
    const { ack, failover, detectMs, stepDownMs, rules } = config
    const { servers, getRequesters } = setup
    const isAutomatic = failover === 'automatic' && getDataServers(config, servers).length > 1
    const mayFailOver = isAutomatic || getRequesters('promote').length > 0
    const mode = ack === 'async' ? 'asynchronous' : ack === 'semi-sync' && 'semi-synchronous'
    const loss = mayFailOver && mode && `across a failover with ${mode} replication`
    const overlap = rules['majority-to-promote']
      ? `if a primary can be replaced after ${detectMs} ms but steps down only after ${stepDownMs} ms`
      : 'if a backup can become primary without a majority'
    return {
      ...getLivenessDisclaimers(config, setup),
      'acked-writes-survive': loss,
      'seen-writes-survive': loss,
      'ids-name-one-row': loss,
      // In every mode, a primary that has been replaced still serves reads.
      consistency: mayFailOver && 'across a failover, because the primary can respond without contacting a backup',
      'one-writer-at-once': isAutomatic && stepDownMs >= detectMs && overlap,
    }
  },
  view,
  usesLink: (from: NodeState<State>) => ['leader', 'candidate'].includes(view(from).kind),
}

import type { FlowCard, NodeState } from '#kit'
import type { State } from '../server.ts'
import { backoffMachine, getCallsInBackoff } from './backoff.ts'
import { breakerMachine } from './circuit-breaker.ts'
import { budgetMachine, TOKEN_THRESHOLD, type BudgetState } from './retry-budget.ts'

/** Returns the name and the state of a running server's remedy, if it has one. */
export function getRemedyStatus({ up, leaf, context }: NodeState<State>): (FlowCard & { name: string }) | undefined {
  if (up === 'down') return undefined

  switch (leaf.machine.id) {
    case backoffMachine.id: {
      const { length } = getCallsInBackoff(context)
      return { name: 'backoff', text: `${length} waiting`, status: length > 0 ? 'waiting' : 'plain' }
    }
    case budgetMachine.id: {
      const { tokens } = context as BudgetState
      return {
        name: 'retry budget',
        text: `${tokens} tokens`,
        status: tokens > TOKEN_THRESHOLD ? 'plain' : 'waiting',
      }
    }
    case breakerMachine.id: {
      const text = leaf.path === 'halfOpen' ? 'half-open' : leaf.path
      return { name: 'breaker', text, status: leaf.path === 'closed' ? 'plain' : 'waiting' }
    }
    default:
      return undefined
  }
}

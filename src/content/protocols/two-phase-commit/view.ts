import type { MessageLabel, NodeState, View } from '../../../core/engine/protocol.ts'
import { createRow, type Visual, type ItemState, type Item } from '../../../core/engine/visuals.ts'
import type { ClientMessage } from '../../../core/protocol-kit/client-messages.ts'
import { isCoordinator } from './rules.ts'
import { numbersInUse } from './definitions.ts'
import type { CommitMessage, Server } from './definitions.ts'

// ---------------------------------------------------------------- nodes

export function view({ leaf, context: { voting, disk } }: NodeState<Server>): View {
  switch (leaf.path) {
    case 'coordinator.idle':
      return { kind: 'leader', label: 'COORDINATOR' }
    case 'coordinator.voting':
      return {
        kind: 'leader',
        label: `COORDINATOR T${voting?.txn ?? 0}?`,
        badge: `${voting?.yes.length ?? 0}/${voting?.parts.length ?? 0}`,
      }
    case 'bank.free':
      return { kind: 'follower', label: `has ${disk.balance}` }
    case 'bank.inDoubt':
      return { kind: 'candidate', label: `LOCKED by T${disk.promised?.txn ?? 0}` }
    default:
      return { kind: 'other', label: leaf.path }
  }
}

/** Each transaction as far as it is known here; a bank’s balance, and until when it waits before it asks how one ended. */
export const marks = ({ context: server }: NodeState<Server>): readonly Visual[] => [
  createRow(
    'transactions',
    'Transactions',
    server.disk.begun > 0 || isCoordinator(server) ? decisions(server) : parts(server),
  ),
  ...(isCoordinator(server) ? [] : accounts(server)),
]

/** What the coordinator knows of each transaction: of what it began before a crash only the commits are on record. */
function decisions({ disk, voting }: Server): readonly Item[] {
  const known = [...Object.keys(disk.commits).map(Number), ...numbersInUse(disk.begun), ...(voting ? [voting.txn] : [])]
  return [...new Set(known)]
    .toSorted((a, b) => a - b)
    .map((txn) => {
      const state = disk.commits[txn] ? 'sure' : voting?.txn === txn ? 'open' : 'out'
      return thing(txn, `transaction ${txn}`, state, `Transaction ${txn}`)
    })
}

/** A bank’s part in each transaction that it was asked about. Once it has said yes, it cannot know how that one ends. */
function parts({ disk: { outcomes, promised } }: Server): readonly Item[] {
  const ended = Object.entries(outcomes).map(([txn, { change, committed }]) =>
    part(Number(txn), change, committed ? 'sure' : 'out'),
  )
  const open = promised ? [part(promised.txn, promised.change, 'doubt')] : []
  return [...ended, ...open].toSorted((a, b) => Number(a.at) - Number(b.at))
}

const part = (txn: number, change: number, state: ItemState): Item =>
  thing(txn, signed(change), state, `Transaction ${txn}, ${signed(change)}`)

function thing(at: number, text: string, state: ItemState, what: string): Item {
  const end = state === 'sure' ? 'committed' : state === 'out' ? 'aborted' : 'not decided'
  return { at, text, state, description: `${what}: ${end}.` }
}

/** With the sign that people write. */
const signed = (change: number): string => (change < 0 ? `−${-change}` : `+${change}`)

function accounts({ disk: { balance, promised } }: Server): readonly Visual[] {
  const text = String(balance)
  const whose = promised ? `locked by transaction ${promised.txn}` : 'free to be used'
  const account: Item = {
    at: 'balance',
    text,
    state: promised ? 'doubt' : 'plain',
    description: `${text}, ${whose}.`,
  }
  return [
    createRow('account', 'Accounts', [account]),
    ...(promised ? [{ is: 'dial', key: 'doubt', timer: 'doubt', text: 'waits' } as const] : []),
  ]
}

// ---------------------------------------------------------------- messages

export function label(sent: CommitMessage | ClientMessage): MessageLabel | undefined {
  switch (sent.type) {
    case 'prepare':
      return { text: `T${sent.txn}: ${signed(sent.change)}?`, routine: false }
    case 'vote':
      return { text: `T${sent.txn}: ${sent.yes ? 'yes' : 'no'}`, routine: false }
    case 'verdict':
      return { text: `T${sent.txn}: ${sent.commit ? 'commit' : 'abort'}`, routine: false }
    case 'done':
      return { text: `T${sent.txn}: done`, routine: true }
    case 'inquiry':
      return { text: `T${sent.txn}: how did it end?`, routine: false }
    default:
      return undefined
  }
}

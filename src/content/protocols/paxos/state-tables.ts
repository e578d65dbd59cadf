import type { NodeState } from '../../../core/engine/protocol.ts'
import type {
  MessageCardField,
  StateTable,
  StateTableCell,
  StateTableDefinition,
  StateTableInput,
} from '../../../core/engine/state-table-types.ts'
import {
  findHighestReportedProposal,
  getFirstProposalNumber,
  type PaxosMessage,
  type PaxosProposal,
  type PaxosServer,
} from './definitions.ts'

type Server = NodeState<PaxosServer>

/** Returns the proposal in the server's latest Accept. After it has learned a value, it may no longer know that. */
function getSentProposal({ leaf, context }: Server): PaxosProposal | null {
  const { self, members, proposal, acceptedBy, disk } = context
  if (leaf.path === 'proposing') return proposal
  const isOwnNumber =
    disk.accepted !== null && (disk.accepted.n - getFirstProposalNumber(context)) % members.length === 0
  return acceptedBy.includes(self) && isOwnNumber ? disk.accepted : null
}

function getProposalCell(server: Server): StateTableCell | null {
  const sent = getSentProposal(server)
  const proposal = sent ?? server.context.proposal
  return proposal && { text: sent ? String(sent.value) : '?', detail: `n = ${proposal.n}` }
}

function getAcceptedCell({ disk: { accepted }, chosen }: PaxosServer): StateTableCell | null {
  if (!accepted) return null
  const status = !chosen ? 'open' : chosen.value === accepted.value ? 'sure' : 'out'
  return { text: String(accepted.value), detail: `n = ${accepted.n}`, status }
}

/** Explains why a proposer gave up its own value, if it did. */
function explainAdoption(server: Server): string | undefined {
  const highest = findHighestReportedProposal(server.context)
  if (!highest || getSentProposal(server)?.value !== highest.value) return undefined
  const [wanted, proposed] = [String(server.context.preferredValue), String(highest.value)]
  if (proposed === wanted) return undefined
  return `${server.id} wanted ${wanted} but proposed ${proposed}, because ${highest.from} had accepted ${proposed} with n = ${highest.n}.`
}

function getProposalTable({ servers, selected }: StateTableInput<PaxosServer>): StateTable {
  const adopters = servers
    .filter(explainAdoption)
    .toSorted((a, b) => (getSentProposal(b)?.n ?? 0) - (getSentProposal(a)?.n ?? 0))
  const adopter = adopters.find(({ id }) => id === selected) ?? adopters[0]
  return {
    title: 'Proposals',
    columns: ['promised', 'accepted', 'wants', 'proposes', 'learned'].map((label) => ({ label })),
    rows: servers.map((server) => {
      const { disk, preferredValue, chosen } = server.context
      return {
        label: server.id,
        cells: [
          disk.promised > 0 ? String(disk.promised) : null,
          getAcceptedCell(server.context),
          preferredValue === null ? null : String(preferredValue),
          getProposalCell(server),
          chosen && String(chosen.value),
        ],
      }
    }),
    legend: { sure: 'has the chosen value', open: 'not known to be chosen', out: 'another value was learned' },
    footnote: (adopter && explainAdoption(adopter)) ?? 'Every server is a proposer, an acceptor and a learner.',
  }
}

function getMessageFields(message: PaxosMessage): readonly MessageCardField[] | undefined {
  switch (message.type) {
    case 'promise': {
      const { n, accepted } = message
      return [
        ['n', String(n)],
        ['accepted', accepted ? `(${accepted.n}, ${String(accepted.value)})` : 'none'],
      ]
    }
    case 'accept':
      return [
        ['n', String(message.proposal.n)],
        ['v', String(message.proposal.value)],
      ]
    case 'chosen':
      return [['v', String(message.value)]]
    default:
      return undefined
  }
}

export const stateTables: StateTableDefinition = {
  tables: (input: StateTableInput<PaxosServer>) => [getProposalTable(input)],
  messageFields: getMessageFields,
}

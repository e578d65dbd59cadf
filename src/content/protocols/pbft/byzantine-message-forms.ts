import type {
  ForgeableMessageSpec,
  ForgeableMessageField,
  ForgedMessageFields,
  ForgeableFieldTypes,
  ForgedFieldValue,
} from '../../../core/engine/byzantine-types.ts'
import type { NodeId } from '../../../core/engine/protocol.ts'
import type { PbftByzantineKnowledge as Knowledge } from './byzantine-memory.ts'
import {
  formatPbftProposals,
  formatPreparedCertificates,
  isSamePbftProposal,
  PBFT_NULL_REQUEST,
  type PbftMessage,
  type PbftProposal,
  type PbftRequest,
  type PbftViewChangeMessage,
  type PreparedCertificate,
} from './messages.ts'
import { computeNewViewPrePrepares } from './compute-new-view.ts'
import { getPbftQuorumSize, getPrimaryOfPbftView, isBetweenWaterMarks } from './replica-state-helpers.ts'
import { getPbftStateDigest, INITIAL_STABLE_CHECKPOINT } from './replicated-state-machine.ts'

/** The messages that a Byzantine replica can compose. It can sign anything as itself, but can only quote others. */

/** The operation of a request that no client has sent. */
const INVENTED_OPERATION = 'X'
/** Limits typed numbers. It is also the timestamp of a forged request, which is thus newer than all real ones. */
const MAX_NUMBER = 1_000_000
const COMPUTED = 'computed'

/** The reason why a message cannot be built. It ends the build from any depth. */
class Refusal {
  readonly reason: string
  constructor(reason: string) {
    this.reason = reason
  }
}

function refuse(reason: string): never {
  // oxlint-disable-next-line only-throw-error -- random lies are refused often, and an Error would record a stack each time
  throw new Refusal(reason)
}

const canForge = ({ config }: Knowledge) => !config.rules['unforgeable-signatures']

function requireSignature(knowledge: Knowledge, signer: NodeId, subject: string): void {
  const { id } = knowledge.node
  if (signer !== id && !canForge(knowledge)) refuse(`${id} does not have ${signer}’s signature on ${subject}`)
}

function readNumber(value: ForgedFieldValue | undefined): number {
  const number = Number(value)
  const isValid = Number.isInteger(number) && number >= 0 && number <= MAX_NUMBER
  return isValid ? number : refuse(`${value} is not a whole number from 0 to ${MAX_NUMBER}`)
}

/** Returns the latest known request with this operation, or else a forged one. */
function readRequest(knowledge: Knowledge, name: ForgedFieldValue | undefined): PbftRequest {
  const operation = String(name)
  const { memory, clients } = knowledge
  const known =
    memory.requests.findLast((request) => request.operation === operation) ??
    memory.proposals.findLast(({ request }) => request.operation === operation)?.request
  if (known || operation === PBFT_NULL_REQUEST.operation) return known ?? PBFT_NULL_REQUEST
  const [client] = clients
  if (client === undefined || !canForge(knowledge))
    refuse(`${knowledge.node.id} does not have a client’s signature on the request ${operation}`)
  return { client, timestamp: MAX_NUMBER, operation }
}

const readProposal = (knowledge: Knowledge, parts: ForgedMessageFields): PbftProposal => ({
  view: readNumber(parts['view']),
  seq: readNumber(parts['seq']),
  request: readRequest(knowledge, parts['request']),
})

function readSigner(knowledge: Knowledge, parts: ForgedMessageFields, name: string): NodeId {
  const signer = String(parts['replica'])
  requireSignature(knowledge, signer, `this ${name}`)
  return signer
}

/** Parses a list such as `#1 A, #2 B`. Without a `view`, each item must end with its own, as in `#1 A v0`. */
function readProposals(knowledge: Knowledge, list: ForgedFieldValue | undefined, view?: number): PbftProposal[] {
  if (list === 'none') return []
  const [pattern, example] = view === undefined ? [/^#(\d+) (.+) v(\d+)$/, '#1 A v0'] : [/^#(\d+) (.+)$/, '#1 A']
  return String(list)
    .split(/,\s*(?=#)/)
    .map((item) => {
      const [, seq = '', request = '', ownView = ''] =
        pattern.exec(item.trim()) ?? refuse(`“${item}” must have the form “${example}”`)
      return readProposal(knowledge, { view: view ?? ownView, seq, request })
    })
}

/** Returns the collected signatures for a proposal, plus the replica's own, and the replicas whose are still needed. */
function collectSignatures({ node, memory, config }: Knowledge, proposal: PbftProposal) {
  const { id, context } = node
  const primary = getPrimaryOfPbftView(context, proposal.view)
  const known = memory.proposals.find((other) => isSamePbftProposal(other, proposal))
  const allBackups = context.members.filter((member) => member !== primary)
  const backups = allBackups.filter((backup) => backup === id || known?.backups.includes(backup))
  const missingCount = Math.max(0, getPbftQuorumSize(context, config) - 1 - backups.length)
  const missing = allBackups.filter((backup) => !backups.includes(backup)).slice(0, missingCount)
  return { backups, missing, missingPrimary: known?.hasPrePrepare || primary === id ? undefined : primary }
}

function certify(knowledge: Knowledge, proposal: PbftProposal): PreparedCertificate {
  const { backups, missing, missingPrimary } = collectSignatures(knowledge, proposal)
  const subject = `${proposal.request.operation} as number ${proposal.seq} in view ${proposal.view}`
  if (missingPrimary) requireSignature(knowledge, missingPrimary, `a PRE-PREPARE for ${subject}`)
  for (const backup of missing) requireSignature(knowledge, backup, `a PREPARE for ${subject}`)
  return { ...proposal, backups: [...backups, ...missing] }
}

function readViewChange(knowledge: Knowledge, parts: ForgedMessageFields): PbftViewChangeMessage {
  const { node, config } = knowledge
  const view = readNumber(parts['view'])
  const checkpoint = parts['checkpoint'] === 0 ? INITIAL_STABLE_CHECKPOINT : node.context.stable
  const prepared = readProposals(knowledge, parts['prepared']).map((proposal) => certify(knowledge, proposal))
  if (prepared.some((other) => other.view >= view || !isBetweenWaterMarks(other.seq, checkpoint, config)))
    refuse('a certificate must be from an earlier view, and between the water marks of the checkpoint')
  return { type: 'viewChange', view, checkpoint, prepared, replica: node.id }
}

function readNewView(knowledge: Knowledge, parts: ForgedMessageFields): PbftMessage {
  const { node, memory } = knowledge
  const view = readNumber(parts['view'])
  const replica = getPrimaryOfPbftView(node.context, view)
  requireSignature(knowledge, replica, `a NEW-VIEW for view ${view}`)
  const signers = new Set(String(parts['viewChanges']).split(/[\s,]+/))
  const viewChanges = [...signers].map((signer) => {
    if (!node.context.members.includes(signer)) refuse(`“${signer}” is not the id of a replica`)
    if (signer === node.id) return readViewChange(knowledge, parts)
    const received = memory.viewChanges.find((other) => other.replica === signer && other.view === view)
    if (!received) requireSignature(knowledge, signer, `a VIEW-CHANGE for view ${view}`)
    const checkpoint = INITIAL_STABLE_CHECKPOINT
    return received ?? ({ type: 'viewChange', view, checkpoint, prepared: [], replica: signer } as const)
  })
  const list = parts['prePrepares']
  const prePrepares =
    list === COMPUTED ? computeNewViewPrePrepares(view, viewChanges) : readProposals(knowledge, list, view)
  return { type: 'newView', view, viewChanges, prePrepares, replica }
}

const createField = (name: string, label: string, values: readonly ForgedFieldValue[]): ForgeableMessageField => ({
  name,
  label,
  choices: [...new Set(values)].map((value) => ({ value })),
})

const createOpenField = (...args: Parameters<typeof createField>): ForgeableMessageField => ({
  ...createField(...args),
  isOpen: true,
})

/** Lists the full report first, then reports that hide certificates, then single certificates, even incomplete ones. */
function getCertificateChoices(knowledge: Knowledge): readonly string[] {
  const { node, memory, config } = knowledge
  const { log, stable } = node.context
  const own = log.flatMap(({ prepared }) => prepared ?? [])
  const others = memory.proposals.filter(({ seq }) => isBetweenWaterMarks(seq, stable, config)).slice(-8)
  const reports = [own, [], ...own.slice(-4).map((hidden) => own.filter((other) => other !== hidden))]
  return [...reports, ...others.map((proposal) => [proposal])].map(formatPreparedCertificates)
}

function getViewChangeForms(knowledge: Knowledge, operations: readonly string[]): readonly Form[] {
  const { node, memory } = knowledge
  const { view, stable, members } = node.context
  const latest = Math.max(1, view, ...memory.viewChanges.map((other) => other.view))
  const viewField = createOpenField('view', 'New view', [latest, view + 1, Math.max(1, view)])
  const report = [
    createField('checkpoint', 'Stable checkpoint', [stable.seq, 0]),
    createOpenField('prepared', 'Prepared certificates', getCertificateChoices(knowledge)),
  ]
  const signers = members.filter(
    (id) => id === node.id || memory.viewChanges.some((other) => other.replica === id && other.view === latest),
  )
  const subsets = signers.length > 1 ? signers.map((left) => signers.filter((id) => id !== left)) : []
  const signerLists = [signers, ...subsets, members].map((ids) => ids.join(', '))
  const replacements = operations.map((operation) => `#${stable.seq + 1} ${operation}`)
  return [
    ['viewChange', [viewField, ...report], (parts) => readViewChange(knowledge, parts)],
    [
      'newView',
      [
        viewField,
        createOpenField('viewChanges', 'VIEW-CHANGEs from', signerLists),
        createOpenField('prePrepares', 'Requests carried over', [COMPUTED, 'none', ...replacements]),
        ...report,
      ],
      (parts) => readNewView(knowledge, parts),
    ],
  ]
}

function getCheckpointForms({ node, config }: Knowledge): readonly Form[] {
  const { view, stable, snapshots, service } = node.context
  const digests = snapshots.map(getPbftStateDigest).toReversed()
  const seqs = [...snapshots.map(({ seq }) => seq).toReversed(), stable.seq + config.checkpointInterval]
  const state = snapshots.find(({ seq }) => seq === stable.seq)
  return [
    [
      'checkpoint',
      [createOpenField('seq', 'Sequence number', seqs), createOpenField('digest', 'Digest', [...digests, 'made up'])],
      ({ seq, digest }) => ({ type: 'checkpoint', seq: readNumber(seq), digest: String(digest), replica: node.id }),
    ],
    [
      'status',
      [createOpenField('view', 'View', [view, 0]), createOpenField('lastExecuted', 'Last executed', [service.seq, 0])],
      (parts) => ({
        type: 'status',
        view: readNumber(parts['view']),
        isChangingView: false,
        checkpoint: stable,
        lastExecuted: readNumber(parts['lastExecuted']),
        committed: [],
      }),
    ],
    [
      'state',
      [createField('state', 'State', ['genuine', 'altered'])],
      (parts) => {
        if (!state) refuse(`${node.id} does not have the state of a stable checkpoint`)
        const requestCount = state.requestCount + (parts['state'] === 'altered' ? 1 : 0)
        return { type: 'state', checkpoint: stable, state: { ...state, requestCount } }
      },
    ],
  ]
}

type Form = readonly [
  type: PbftMessage['type'],
  fields: readonly ForgeableMessageField[],
  build: (parts: ForgedMessageFields) => PbftMessage,
]

function getNormalCaseForms(knowledge: Knowledge, operations: readonly string[]): readonly Form[] {
  const { node, memory, peers } = knowledge
  const { view, stable, service, log } = node.context
  const seqs = log.slice(-8).map(({ seq }) => seq)
  const viewField = createOpenField('view', 'View', [view, view + 1, Math.max(0, view - 1)])
  const requestField = createOpenField('request', 'Request', operations)
  const seqField = createOpenField('seq', 'Sequence number', [...seqs, (seqs.at(-1) ?? stable.seq) + 1])
  const signerField = createField('replica', 'Signed by', [node.id, ...peers])
  const timestamps = memory.requests.map(({ timestamp }) => timestamp).toReversed()
  const createVoteForm = (type: 'prepare' | 'commit'): Form => [
    type,
    [viewField, seqField, requestField, signerField],
    (parts) => ({ type, ...readProposal(knowledge, parts), replica: readSigner(knowledge, parts, type.toUpperCase()) }),
  ]
  return [
    [
      'prePrepare',
      [viewField, seqField, requestField],
      (parts) => {
        const proposal = readProposal(knowledge, parts)
        const primary = getPrimaryOfPbftView(node.context, proposal.view)
        const isQuoted = memory.proposals.some((other) => other.hasPrePrepare && isSamePbftProposal(other, proposal))
        if (!isQuoted) requireSignature(knowledge, primary, `this PRE-PREPARE for view ${proposal.view}`)
        return { type: 'prePrepare', ...proposal }
      },
    ],
    createVoteForm('prepare'),
    createVoteForm('commit'),
    [
      'reply',
      [
        createOpenField('timestamp', 'Request timestamp', [...timestamps, 1]),
        createOpenField('result', 'Result', [service.requestCount, service.requestCount + 1, 99]),
        signerField,
      ],
      (parts) => ({
        type: 'reply',
        view,
        timestamp: readNumber(parts['timestamp']),
        result: readNumber(parts['result']),
        replica: readSigner(knowledge, parts, 'REPLY'),
      }),
    ],
    ['request', [requestField], (parts) => ({ type: 'request', request: readRequest(knowledge, parts['request']) })],
  ]
}

export function getPbftForgeryForms(knowledge: Knowledge): readonly ForgeableMessageSpec[] {
  const known = knowledge.memory.requests.map(({ operation }) => operation)
  const operations = [...known, PBFT_NULL_REQUEST.operation, INVENTED_OPERATION]
  return [
    ...getNormalCaseForms(knowledge, operations),
    ...getViewChangeForms(knowledge, operations),
    ...getCheckpointForms(knowledge),
  ].map(([type, fields, build]) => ({
    type,
    recipients: type === 'reply' ? knowledge.clients : knowledge.peers,
    fields,
    build(parts, _to, withheld) {
      // Unchanged parts mean the withheld message itself, which may quote more than the parts describe.
      const isUnchanged =
        withheld &&
        Object.entries(getPbftForgeableFields(withheld as PbftMessage)).every(([name, is]) => parts[name] === is)
      try {
        return isUnchanged ? withheld : build(parts)
      } catch (error) {
        if (error instanceof Refusal) return error.reason
        throw error
      }
    },
  }))
}

const PROPOSAL_PARTS = { view: 'number', seq: 'number', request: 'string' } as const
const REPORT_PARTS = { checkpoint: 'number', prepared: 'string' } as const

export const PBFT_FORGEABLE_FIELD_TYPES: Readonly<Record<PbftMessage['type'], ForgeableFieldTypes>> = {
  request: { request: 'string' },
  prePrepare: PROPOSAL_PARTS,
  prepare: { ...PROPOSAL_PARTS, replica: 'string' },
  commit: { ...PROPOSAL_PARTS, replica: 'string' },
  reply: { timestamp: 'number', result: 'number', replica: 'string' },
  checkpoint: { seq: 'number', digest: 'string' },
  viewChange: { view: 'number', ...REPORT_PARTS },
  newView: { view: 'number', viewChanges: 'string', prePrepares: 'string', ...REPORT_PARTS },
  status: { view: 'number', lastExecuted: 'number' },
  state: { state: 'string' },
}

const getReportParts = (viewChange?: PbftViewChangeMessage): ForgedMessageFields => ({
  checkpoint: viewChange?.checkpoint.seq ?? 0,
  prepared: formatPreparedCertificates(viewChange?.prepared ?? []),
})

export function getPbftForgeableFields(message: PbftMessage): ForgedMessageFields {
  switch (message.type) {
    case 'request':
      return { request: message.request.operation }
    case 'prePrepare':
      return { view: message.view, seq: message.seq, request: message.request.operation }
    case 'prepare':
    case 'commit':
      return { view: message.view, seq: message.seq, request: message.request.operation, replica: message.replica }
    case 'reply':
      return { timestamp: message.timestamp, result: message.result, replica: message.replica }
    case 'checkpoint':
      return { seq: message.seq, digest: message.digest }
    case 'viewChange':
      return { view: message.view, ...getReportParts(message) }
    case 'newView':
      return {
        view: message.view,
        viewChanges: message.viewChanges.map(({ replica }) => replica).join(', '),
        prePrepares: formatPbftProposals(message.prePrepares),
        ...getReportParts(message.viewChanges.find(({ replica }) => replica === message.replica)),
      }
    case 'status':
      return { view: message.view, lastExecuted: message.lastExecuted }
    case 'state':
      return { state: getPbftStateDigest(message.state) === message.checkpoint.digest ? 'genuine' : 'altered' }
  }
}

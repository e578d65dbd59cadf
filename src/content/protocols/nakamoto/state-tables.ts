import type {
  MessageCardField,
  StateTable,
  StateTableDefinition,
  StateTableInput,
} from '../../../core/engine/state-table-types.ts'
import { buildBlockTreeGraph, getMiningTip } from './block-tree-graph.ts'
import type { MinerState, NakamotoConfig, NakamotoMessage } from './definitions.ts'
import { formatHashPower } from './view.ts'

type Input = StateTableInput<MinerState, NakamotoConfig>

const getMinerTable = ({ servers }: Input): StateTable => ({
  title: 'Miners',
  columns: ['hash power', 'mines on', 'pool', 'withheld'].map((label) => ({ label })),
  rows: servers.map((miner) => {
    const { disk, withheld, privateTip } = miner.context
    return {
      label: miner.id,
      cells: [
        formatHashPower(miner.context),
        miner.up === 'down' ? null : getMiningTip(miner).id,
        disk.pool.length > 1 ? `${disk.pool.length} coins` : (disk.pool.map(({ coin }) => `coin ${coin}`)[0] ?? null),
        miner.up === 'down' ? null : privateTip && `${withheld.length}`,
      ],
    }
  }),
})

function getMessageFields(message: NakamotoMessage): readonly MessageCardField[] {
  if (message.type === 'getBlock') return [['block', message.id]]
  if (message.type === 'tx') {
    const { coin, from, to } = message.payment
    return [
      ['coin', `${coin}`],
      ['payer', from],
      ['payee', to],
    ]
  }
  const { id, height, parent, miner, payments } = message.block
  return [
    ['block', id],
    ['height', `${height}`],
    ['parent', parent],
    ['found by', miner],
    ['payments', payments.map(({ coin, to }) => `coin ${coin} to ${to}`).join(', ') || 'none'],
  ]
}

export const stateTables: StateTableDefinition = {
  tables: (input: Input) => [getMinerTable(input)],
  graphs: ({ servers, config }: Input) => [buildBlockTreeGraph(servers, config.confirmations)],
  messageFields: getMessageFields,
  messageCost({ servers }: Input) {
    const broadcast = `n − 1 = ${servers.length - 1}`
    return { per: 'per broadcast', byType: { tx: broadcast, block: broadcast }, total: broadcast }
  },
}

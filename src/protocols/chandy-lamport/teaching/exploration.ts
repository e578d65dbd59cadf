import { getNotesEmittedInStep, type ExplorationSpec, type NodeState } from '#kit'
import type { NoteName, State } from '../protocol.ts'

function describeRecord({ id: bank, context: { disk } }: NodeState<State>, snapshotId: string): string {
  const { recordedBalance, channelState } = disk.localSnapshots.find(({ id }) => id === snapshotId) ?? {}
  return `${bank} records ${recordedBalance ?? 'nothing'}${channelState ? ` + ${channelState} in flight` : ''}`
}

/** The outcome is the snapshot that was started last. The history is its id. */
export const exploration: ExplorationSpec<State, string | null> = {
  timers: ['request'],
  bounds: {},
  risk: {
    checks: ['counts-all-money'],
    isPresent: (banks) => banks.some(({ leaf }) => leaf.path !== 'notRecorded'),
  },
  history: {
    id: 'last-snapshot',
    start: () => null,
    step(last, _event, _before, _after, _config, effects = []) {
      const [start] = getNotesEmittedInStep<NoteName>({ effects }, 'begins')
      return start ? String(start['snapshot']) : last
    },
  },
  describeEnd({ servers, history: last }) {
    const snapshots = servers.flatMap(({ context }) => context.disk.globalSnapshots)
    if (last === null) return 'No snapshot is taken'
    const isOnly = snapshots.length === 1
    if (snapshots.find(({ id }) => id === last)?.awaitedBanks.length !== 0)
      return `The ${isOnly ? '' : 'last '}snapshot does not complete`
    const records = servers.map((bank) => describeRecord(bank, last)).join(', ')
    return isOnly ? records : `In the last snapshot, ${records}`
  },
}

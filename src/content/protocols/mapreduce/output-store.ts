import { mapReduceSpec } from './definitions.ts'
import type {
  MapReduceEventOf as EventOf,
  MapReduceHandlerResult as Result,
  MapReduceState as State,
} from './definitions.ts'
import { formatWordCounts } from './word-count.ts'

const { note, send } = mapReduceSpec

export const isMapReduceOutputStore = ({ role }: State): boolean => role === 'store'

/** The store keeps only the files of the latest job. */
export const isOutputOfLatestJob = ({ disk }: State, { message }: EventOf<'write' | 'commit'>): boolean =>
  message.job >= (disk?.job ?? 0)

export function storeReduceOutput({ disk }: State, { from, message, config }: EventOf<'write' | 'commit'>): Result {
  const { type, job, reduce, execution, pairs } = message
  const writes = disk?.job === job ? disk.writes : []
  const values = { task: `R${reduce}`, worker: from }
  const response = type === 'commit' ? [send(from, { type: 'committed', job, reduce })] : []
  const isRename = config.rules['atomic-rename'] && type === 'commit'
  if (isRename && writes.some((write) => write.reduce === reduce))
    return { effects: [note('keepsFile', values), ...response] }
  return {
    patch: { disk: { job, writes: [...writes, { reduce, execution, pairs }] } },
    effects: [
      isRename ? note('renames', values) : note('appends', { ...values, pairs: formatWordCounts(pairs) }),
      ...response,
    ],
  }
}

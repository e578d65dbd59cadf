import { memoizeWeak } from '../../lib/memoize.ts'
import { groupBy } from '../../lib/lists.ts'
import type { OperationSpec, Protocol, Value } from '../engine/protocol.ts'
import type { OperationRecord } from '../engine/world.ts'
import type { Checker, CheckInput } from './checker.ts'
import { readerOf } from './operations.ts'
import { atMs } from './strings.ts'

/** Rows whose ids the service chooses, and what their owners are shown when they come back with an id. */

/** An id that was given to one row, and then to another. */
interface Reuse {
  readonly id: string
  readonly first: OperationRecord
  readonly second: OperationRecord
}

/** Somebody looked up a row that is theirs and was shown another's. */
interface View {
  readonly read: OperationRecord
  readonly shown: OperationRecord
}

interface Rows {
  /** In the order in which the ids were given again. */
  readonly reused: readonly Reuse[]
  readonly views: readonly View[]
}

const choosesKey = ({ semantics: does, takes }: OperationSpec): boolean => does === 'write' && !takes.includes('key')

export const givesIds = ({ operations }: Protocol): boolean => operations.some(choosesKey)

function insertsIn({ operations, protocol }: CheckInput): readonly OperationRecord[] {
  const inserts = protocol.operations.filter(choosesKey)
  return operations.filter(({ op }) => inserts.some((each) => each.op === op.op))
}

/** Has anybody been told an id? */
const hasRows = (facts: CheckInput): boolean => insertsIn(facts).some(({ op }) => op.key !== undefined)

/** All of it is what clients were told, in answer to what they asked. */
export const rowsIn = memoizeWeak((facts: CheckInput): Rows => {
  const inserts = insertsIn(facts)
  const answered = inserts.filter(({ outcome }) => outcome === 'ok').toSorted(byAnswer)
  const owners = groupBy(answered, ({ op }) => op.key ?? '')
  const reused = [...owners].flatMap(([id, [first, second]]) => (first && second ? [{ id, first, second }] : []))
  const doesOf = readerOf(facts.protocol)
  const reads = facts.operations.filter((record) => record.outcome === 'ok' && doesOf(record) === 'read')
  return {
    reused: reused.toSorted((a, b) => byAnswer(a.second, b.second)),
    views: reads.flatMap((read) => {
      const own = owners.get(read.op.key ?? '')?.filter(({ client }) => client === read.client) ?? []
      if (own.length === 0 || own.some(({ op }) => isSame(op.value, read.value))) return []
      const shown = inserts.find(
        ({ client, op }) =>
          client !== read.client && isSame(op.value, read.value) && (op.key ?? read.op.key) === read.op.key,
      )
      return shown ? [{ read, shown }] : []
    }),
  }
})

const byAnswer = (a: OperationRecord, b: OperationRecord): number => (a.returnId ?? 0) - (b.returnId ?? 0)

const isSame = (a: Value | undefined, b: Value | undefined): boolean =>
  JSON.stringify(a ?? null) === JSON.stringify(b ?? null)

export const idsNameOneRow: Checker = {
  id: 'ids-name-one-row',
  title: 'An id names one row',
  judge(facts) {
    const { reused, views } = rowsIn(facts)
    const [first] = reused
    if (!first) return { holds: true, why: 'No id was given to two rows.' }
    const { second } = first
    const { returnedAt = second.calledAt, returnId: ret } = second
    const view = views.at(-1)
    const operations = [first.first, second, ...(view ? [view.read] : [])].map(({ op }) => op.id)
    return {
      holds: false,
      at: returnedAt,
      why: view ? whyOfView(view) : whyOfReuse(first, returnedAt),
      evidence: { operations, ...(ret !== undefined && { trace: ret }) },
    }
  },
  concerns: hasRows,
}

export const rowGauges = [
  {
    id: 'idsOwnedTwice',
    unit: 'ids',
    read: (facts: CheckInput) => rowsIn(facts).reused.length,
    concerns: hasRows,
  },
  {
    id: 'crossUserViews',
    unit: 'views',
    read: (facts: CheckInput) => rowsIn(facts).views.length,
    concerns: hasRows,
  },
]

const whyOfReuse = ({ id, first, second }: Reuse, at: number): string =>
  `${id} is a row of ${first.client}, and since ${atMs(at)} one of ${second.client} too.`

const whyOfView = ({ read, shown }: View): string =>
  `${read.op.key} is a row of ${read.client}, and yet ${read.client} was shown one of ${shown.client}.`

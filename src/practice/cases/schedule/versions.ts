import { groupBy } from '#engine/lib/lists.ts'
import type { WorksheetAnswer } from '../case-kind.ts'
import { formatScheduleOperation, getVersionNumber, type TxnScheduleOperation } from './notation.ts'

/** Multiversion notation, as in `r1(x0) w1(x1)` (Bernstein, Hadzilacos & Goodman 1987, ch. 5). */

type Operations = readonly TxnScheduleOperation[]

const VERSIONED_ITEM = /^(.*[^\d_])(_?\d+)$/

/** Splits an item such as `x_0` into its name and its version. A read without a number has no version. */
function splitVersion(operation: TxnScheduleOperation): TxnScheduleOperation {
  const [, item, version] = VERSIONED_ITEM.exec(operation.item) ?? []
  if (item !== undefined && version !== undefined) return { ...operation, item, version }
  return operation.action === 'w' ? { ...operation, version: '' } : operation
}

/** Returns two names that differ only in their final number, such as `x0` and `x1`. */
function findSimilarNames(operations: Operations): readonly string[] | undefined {
  const byItem = groupBy(operations, (operation) => splitVersion(operation).item)
  const names = [...byItem.values()].map((group) => [...new Set(group.map(({ item }) => item))])
  return names.find(({ length }) => length > 1)?.slice(0, 2)
}

/** Returns why the final numbers cannot be versions, or undefined if they can. */
function explainInvalidVersions(operations: Operations): string | undefined {
  const accesses = operations.filter(({ item }) => item !== '').map(splitVersion)
  const readsInitial = accesses.some((access) => access.action === 'r' && getVersionNumber(access) === 0)
  const writesByItem = new Map<string, TxnScheduleOperation[]>()

  for (const access of accesses) {
    const name = formatScheduleOperation(access)
    const version = getVersionNumber(access)
    const writes = writesByItem.get(access.item) ?? []
    const isSameVersion = (write: TxnScheduleOperation) => getVersionNumber(write) === version

    if (access.action === 'r') {
      if (version === undefined) return `${name} names no version`
      if (version !== 0 && !writes.some(isSameVersion)) return `no earlier write creates the version that ${name} reads`
      continue
    }

    // Some books count the versions of each item from 0, instead of naming them after their writers.
    if (version !== access.txn && (version === 0 || !readsInitial))
      return `${name} does not have its transaction’s number`
    const clash = writes.find((write) => isSameVersion(write) !== (write.txn === access.txn))
    if (clash)
      return `${formatScheduleOperation(clash)} and ${name} do not give each transaction one version of its own`
    writesByItem.set(access.item, [...writes, access])
  }
  return undefined
}

/** Returns the operations with their versions if they are in multiversion notation, and otherwise unchanged. */
export function readVersions(operations: Operations): Operations {
  const isMultiversion = findSimilarNames(operations) && explainInvalidVersions(operations) === undefined
  return isMultiversion ? operations.map(splitVersion) : operations
}

/** Says how names such as `x0` and `x1` were read. Returns nothing if the operations have no such names. */
export function explainVersionNotation(operations: Operations): WorksheetAnswer[] {
  const example = operations.find(({ version }) => version)
  if (example) {
    const { item, version } = example
    const statement = `The schedule is read in multiversion notation: ${item}${version} is a version of ${item}`
    const reason =
      'A read sees the version that it names, and version 0 is the initial value. Strictness, 2PL and timestamp ordering are not checked, because they assume one version of each item. If you mean different items, give them names without a final number.'
    return [{ statement, reason }]
  }

  const names = findSimilarNames(operations)
  if (!names) return []
  const problem = explainInvalidVersions(operations) ?? 'the case has locks or is about interleavings'
  return [
    {
      statement: `${names.join(' and ')} are read as different items`,
      reason: `They are not read as versions of one item, because ${problem}. In multiversion notation, w1(x1) writes T1’s version of x, r2(x1) reads it, and x0 is the initial value.`,
    },
  ]
}

import type { NodeId } from '../../../core/engine/protocol.ts'
import type { InvalidKnobReason } from '../../../core/engine/protocol-settings.ts'

/** Parses the text settings: the schedule, the placement of keys and transactions, and the initiators of probes. */

export type TxnOperation =
  | { readonly action: 'r' | 'w'; readonly key: string }
  | { readonly action: 'c' | 'a'; readonly key?: undefined }

export interface ScheduledTxnOperation {
  readonly txnNumber: number
  readonly operation: TxnOperation
  /** The position in the schedule, from 0. Pauses count. */
  readonly slot: number
}

type TextProblem = Omit<InvalidKnobReason, 'knob'>

const MAX_SCHEDULE_STEPS = 100
const STEP_PATTERN = /^(?:([rwsx])(\d{0,4})[([](\w{1,12})[)\]]|([ca])(\d{0,4}))$/i
const STEP_FORMS = 'a step such as r1(x), w1(x), c1 or a1, or - for a pause'

const splitIntoWords = (text: string): readonly string[] => text.match(/[^\s,;]+/g) ?? []

export const formatTxnOperation = ({ action, key }: TxnOperation, txnNumber: number): string =>
  key === undefined ? `${action}${txnNumber}` : `${action}${txnNumber}(${key})`

/**
 * Parses a schedule such as `r1(x) w2(x) - c1`. `s1(x)` and `x1(x)` also mean a read and a write. Transactions without
 * a commit or abort commit after the last step, oldest first. A step without a number belongs to `defaultNumber`.
 */
export function parseLockSchedule(
  text: string,
  defaultNumber?: number,
): readonly ScheduledTxnOperation[] | TextProblem {
  const words = splitIntoWords(text.replaceAll(/[)\]]/g, '$& '))
  if (words.length > MAX_SCHEDULE_STEPS)
    return { found: `${words.length} steps`, expected: `at most ${MAX_SCHEDULE_STEPS}` }
  const steps: ScheduledTxnOperation[] = []
  const ended = new Set<number>()
  for (const [slot, word] of words.entries()) {
    if (word === '-') continue
    const [isStep, access = '', accessNumber, key, end = '', endNumber] = STEP_PATTERN.exec(word) ?? []
    const txnNumber = Number(accessNumber || endNumber || defaultNumber)
    if (!isStep || Number.isNaN(txnNumber)) return { found: `"${word}"`, expected: STEP_FORMS }
    if (ended.has(txnNumber)) return { found: `"${word}"`, expected: `no step of T${txnNumber} after its end` }
    if (key === undefined) ended.add(txnNumber)
    const operation: TxnOperation =
      key === undefined ? { action: /c/i.test(end) ? 'c' : 'a' } : { action: /[rs]/i.test(access) ? 'r' : 'w', key }
    steps.push({ txnNumber, operation, slot })
  }
  const open = [...new Set(steps.map(({ txnNumber }) => txnNumber))].filter((txnNumber) => !ended.has(txnNumber))
  const commits = open
    .toSorted((a, b) => a - b)
    .map((txnNumber, i): ScheduledTxnOperation => ({ txnNumber, operation: { action: 'c' }, slot: words.length + i }))
  return [...steps, ...commits]
}

/** The sites of the cluster, and the keys, transactions and detector that the user placed on one of them. */
export interface TxnLockingPlacement {
  readonly sites: readonly NodeId[]
  readonly placed: readonly (readonly [name: string, site: NodeId])[]
}

/** Parses a text such as `x@S1 T2@S1 detector@S3`. A site is given by its id or its position. Names ignore case. */
export function parseTxnLockingPlacement(text: string, sites: readonly NodeId[]): TxnLockingPlacement | TextProblem {
  const placed: (readonly [string, NodeId])[] = []
  for (const word of splitIntoWords(text.replaceAll(/\s*[@=:]\s*/g, '@'))) {
    const [, name, where = ''] = /^(\w+)@([\w-]+)$/.exec(word) ?? []
    const site = sites.find((id) => id === where) ?? sites[Number(where.replace(/^s/i, '')) - 1]
    const found = `"${word}"`
    if (name === undefined) return { found, expected: 'a key or transaction and its site, such as x@S1 or T2@S1' }
    if (site === undefined) return { found, expected: `a site from S1 to S${sites.length}` }
    if (placed.some(([other]) => other === name.toLowerCase())) return { found, expected: `only one site for ${name}` }
    placed.push([name.toLowerCase(), site])
  }
  return { sites, placed }
}

const findSite = ({ sites, placed }: TxnLockingPlacement, name: string, index: number): NodeId =>
  placed.find(([other]) => other === name.toLowerCase())?.[1] ?? sites.at(index % sites.length) ?? ''

/** By default, T1 runs on the first site, T2 on the second, and so on, wrapping around. */
export const getTxnHomeSite = (placement: TxnLockingPlacement, txnNumber: number): NodeId =>
  findSite(placement, `T${txnNumber}`, txnNumber - 1)

/** By default, the keys x, y, z, u, v, w are on consecutive sites, and so are a, b, c, and so on. */
export function getSiteOfKey(placement: TxnLockingPlacement, key: string): NodeId {
  const letter = key.charAt(0).toLowerCase()
  const index = 'xyzuvw'.indexOf(letter)
  return findSite(placement, key, index >= 0 ? index : Math.max(0, 'abcdefghijklmnopqrst'.indexOf(letter)))
}

export const getDeadlockDetectorSite = (placement: TxnLockingPlacement): NodeId => findSite(placement, 'detector', 0)

/** Returns true if the `initiators` setting lets this transaction start probes automatically. */
export const isDeadlockProbeInitiator = (initiators: string, txnNumber: number): boolean =>
  initiators.trim() === '' || splitIntoWords(initiators.toUpperCase()).includes(`T${txnNumber}`)

export function validateTxnLockingSetup(
  { schedule, placement, initiators }: Readonly<Record<'schedule' | 'placement' | 'initiators', string>>,
  sites: readonly NodeId[],
): InvalidKnobReason | undefined {
  const steps = parseLockSchedule(schedule)
  if ('found' in steps) return { knob: 'schedule', ...steps }
  const placed = parseTxnLockingPlacement(placement, sites)
  if ('found' in placed) return { knob: 'placement', ...placed }
  const word = splitIntoWords(initiators).find((name) => !/^(T\d+|none)$/i.test(name))
  return word === undefined
    ? undefined
    : { knob: 'initiators', found: `"${word}"`, expected: 'a transaction such as T1, or none' }
}

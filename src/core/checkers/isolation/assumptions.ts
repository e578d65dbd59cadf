import { counted } from '../strings.ts'
import type { Anomaly } from './anomalies.ts'
import { showValue } from './strings.ts'
import type { Survey } from './survey.ts'

/** Sentences that say how a result depends on initial values that the history does not state. `anomalies` has the worst first. */
export function describeInitialAssumptions(anomalies: readonly Anomaly[], survey: Survey): readonly string[] {
  const { isLists, looks, initial, writers } = survey
  const [worst] = anomalies
  if (isLists) return worst?.type === 'unwritten-read' ? [`This assumes that ${worst.key} started empty.`] : []
  const keys = worst ? keysOf(worst) : []
  const [guessed, ...others] = [...new Set([...keys, ...survey.keys])].filter((key) => (initial(key) ?? null) !== null)
  const more = others.length === 0 ? '' : ` The same applies to ${counted(others.length, 'other key')}.`
  const readsOfWrites = (anomaly: Anomaly, own: readonly string[]) =>
    own
      .flatMap((key) => looks.get(key) ?? [])
      .filter(({ txn, key, saw }) => anomaly.transactions.includes(txn.id) && writers.all(key, saw).length > 0)
  // If a key has a guessed value, any other initial value adds a garbage read. Only a write cycle rules out more than that.
  const writeCycle = anomalies.find(({ type }) => type.startsWith('G0') || type === 'cyclic-versions')
  const [read] = [
    ...(worst && worst.type !== 'internal'
      ? readsOfWrites(
          worst,
          keys.filter((key) => initial(key) === undefined),
        )
      : []),
    ...(writeCycle ? readsOfWrites(writeCycle, keysOf(writeCycle)) : []),
  ]
  return [
    ...(guessed === undefined
      ? []
      : [
          `No transaction writes ${showValue(initial(guessed))} to ${guessed}, so it is taken as the initial value. With any other initial value, reading it is a garbage read.${more}`,
        ]),
    ...(read ? [`This assumes that ${read.key} did not start with ${showValue(read.saw)}.`] : []),
  ]
}

/** A sentence for the first read that only a relative write explains. Exported runs have such writes, but other files may mean a literal. */
export function describeIncrements({ sightings, writers, initial }: Survey): readonly string[] {
  for (const { key, value, by } of sightings) {
    const write = writers.increments.get(key)
    if (write && typeof value === 'number' && value !== initial(key) && writers.all(key, value).length === 0)
      return [
        `This assumes that ${write.txn.id}'s write of ${showValue(write.value)} to ${key} is an increment, as in an exported run, so ${by.txn.id}'s read of ${value} is not checked.`,
      ]
  }
  return []
}

const keysOf = ({ key, cycle = [] }: Anomaly): readonly string[] =>
  [key, ...cycle.map((edge) => edge.key)].filter((each) => each !== undefined)

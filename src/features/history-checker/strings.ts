import { sessionOf } from '../../core/checkers/operation-strings.ts'
import type { Call, InitialValue } from '../../core/checkers/history.ts'
import type { Anomaly, TxnDependency } from '../../core/checkers/isolation/anomalies.ts'
import type { IsolationResult } from '../../core/checkers/isolation/result.ts'
import type { HistoryCheckResult } from '../../core/checkers/check-history.ts'
import type { LinearizabilityResult } from '../../core/checkers/linearizability/result.ts'
import { toCanonicalEdn } from '../../core/checkers/edn-literals.ts'
import { translate } from '../../lib/i18n.ts'
import type { Entry } from './examine.ts'
import type { Case } from './store.ts'
import { strings } from './texts.ts'

export const isIsolation = (judgement: HistoryCheckResult): judgement is IsolationResult => 'anomalies' in judgement

export const isLinearizability = (judgement: HistoryCheckResult): judgement is LinearizabilityResult =>
  !isIsolation(judgement) && !('rule' in judgement)

const unitOf = ({ history }: Case) => history.calls[0]?.when.unit ?? 'event'

/** Where a file tells neither times nor lines of its own, events are counted. */
export function whenWords(shown: Case, unit = unitOf(shown)): (when: number) => string {
  switch (unit) {
    case 'us': {
      const { calls } = shown.history
      // In a short history, different times would round to the same millisecond.
      const digits = (calls.at(-1)?.when.start ?? 0) - (calls[0]?.when.start ?? 0) < 100_000 ? 6 : 3
      return (micros) => strings.seconds({ number: (micros / 1_000_000).toFixed(digits) })
    }
    case 'line':
      return (number) => strings.line({ number })
    case 'event':
      return (number) => strings.event({ number })
  }
}

/** The verdict in as few words as there are. */
export function headline(shown: Case, calls: ReadonlyMap<string, Call>): string {
  const { judgement, sinceLine } = shown
  if (judgement.holds === null) return strings.isUndecidedAtAll()
  if (isIsolation(judgement)) return judgement.holds ? strings.noAnomaly() : anomaliesText(judgement.anomalies)
  if ('rule' in judgement) return judgement.holds ? strings.isValid() : strings.isInvalid()
  if (judgement.holds) return strings.isLinearizable()
  const culprit = calls.get(judgement.culprit)
  const { unit, end: answeredAt } = culprit?.location ?? culprit?.when ?? {}
  if (sinceLine !== undefined) return strings.notLinearizableSince({ when: strings.line({ number: sinceLine }) })
  return answeredAt === undefined
    ? strings.isNotLinearizable()
    : strings.notLinearizableSince({ when: whenWords(shown, unit)(answeredAt) })
}

export function initialText(initial: InitialValue): string {
  if (initial === 'any') return strings.anything()
  return toCanonicalEdn(initial.value)
}

/** What the file does not say, and nobody has chosen either; empty where all is known. */
export function assumedText({ as, history }: Case, { model, assumed }: Entry): string {
  const parts = [
    ...(assumed.model === undefined || as.model !== undefined
      ? []
      : [strings.assumedModel({ model, why: translate(assumed.model) })]),
    ...(assumed.initial === undefined ||
    as.initial !== undefined ||
    ['mutex', 'echo', 'unique-ids'].includes(history.model)
      ? []
      : [
          strings.assumedInitial({
            value: history.model === 'rw-register' ? strings.unwrittenValue() : initialText(history.initial),
          }),
        ]),
  ]
  return parts.length === 0 ? '' : strings.assumed({ what: parts.join('; ') })
}

/** From where to where: `line 3 to 7`, `event 3 on`. */
export function spanText({ when, location = when }: Call, shown: Case): string {
  const { unit, start, end } = location
  const words = whenWords(shown, unit)
  if (end === undefined) return strings.on({ start: words(start) })
  return strings.span({ start: words(start), end: unit === 'us' ? words(end) : end })
}

/** `process 3`: a file may number its processes only. Whoever has a name keeps it, after an unknown outcome too. */
export const processText = (process: string): string =>
  /^\d/.test(process) ? strings.process({ number: process }) : sessionOf({ process })

/** `G2-item · write skew`: Adya's and Elle's name, and the students' word. */
export const anomalyName = ({ type, called }: Anomaly): string =>
  called === undefined ? type : `${type} · ${translate(called)}`

/** `rw x`: what makes one transaction come before another. */
export const edgeText = ({ kind, key }: TxnDependency): string => (key === undefined ? kind : `${kind} ${key}`)

function anomaliesText(anomalies: readonly Anomaly[]): string {
  const [first, ...more] = anomalies
  return first && more.length === 0 ? anomalyName(first) : strings.anomalies({ count: anomalies.length })
}

/** The judge's words on the page, where they begin as a sentence does. */
export const sentence = (why: string): string =>
  translate(why.replace(/^(before|it|process|then) /, (first) => first.charAt(0).toUpperCase() + first.slice(1)))

import type { Verdict } from '../../../core/checkers/verdict.ts'
import type { Plan } from '../../../core/engine/plan.ts'
import type { Moment } from '../../../core/engine/timeline.ts'
import { nameOf } from '../../scene/display-names.ts'
import { forPeople } from '../../scene/narrate.ts'
import { accountOf, type ObservableState } from '../counterfactual/observable-state.ts'
import type { Claim, Finding } from '../counterfactual/claims.ts'
import { answerOf } from '../counterfactual/answers.ts'
import { weighed } from '../counterfactual/change.ts'
import { holdingOf, showingOf } from '../counterfactual/replica-contents.ts'
import { leadOf } from '../counterfactual/leadership.ts'
import { sentencesOf } from '../counterfactual/sentences.ts'
import { stakeOf, type Topic } from '../counterfactual/topics.ts'
import { goneOf } from '../counterfactual/writes.ts'
import type { Run } from '../../../runtime/run.ts'
import { metricsAt, verdictsAt } from '../../../runtime/verdicts.ts'
import { translate } from '../../../lib/i18n.ts'
import { measureName, numberText } from '../measures.ts'
import { strings } from './strings.ts'

/** One of two compared runs, up to a moment. */
export interface Moved {
  readonly run: Run
  readonly moment: Moment
}

/** What became of one run, told by that in which two runs differ most. */
export interface Said {
  /** Red where only this one breaks a promise, green where only the other does, or is worse off. */
  readonly tone: 'broken' | 'kept' | 'plain'
  readonly text: string
  /** Nobody is better off for it: it is only otherwise. */
  readonly isNeutral?: true
  /** What somebody has to do without for it. */
  readonly price?: string
  /** The promises that it breaks. */
  readonly broken: readonly string[]
  /** How it breaks the first of them, where that can be read. */
  readonly why?: string
}

type Told = Pick<Said, 'text' | 'price' | 'isNeutral'> & { readonly isRescue?: boolean }

interface Judged {
  readonly account: ObservableState
  readonly verdicts: readonly Verdict[]
}

/** Of both the same is told. Undefined where nothing differs that people would mind. */
export function verdictsOf(a: Moved, b: Moved): readonly [Said, Said] | undefined {
  const [one, other] = [judgedAt(a), judgedAt(b)]
  for (const tell of topics) {
    const [here, there] = [tell(one, other), tell(other, one)]
    if (here && there) return [said(here, one, other), said(there, other, one)]
  }
  return undefined
}

const judgedAt = ({ run, moment }: Moved): Judged => ({
  account: accountOf(run, moment),
  verdicts: verdictsAt(run, moment),
})

const difference =
  (find: Topic) =>
  ({ account }: Judged, other: Judged): Told | undefined => {
    const finding = find(account, other.account)
    return finding && toldBy(finding, account)
  }

/** In the order in which they matter to people. */
const topics: readonly ((run: Judged, other: Judged) => Told | undefined)[] = [
  difference(weighed(stakeOf)),
  difference(weighed(goneOf)),
  promiseIn,
  difference(leadOf),
  difference(answerOf),
  measureIn,
  ...[holdingOf, showingOf].map((find) => (run: Judged, other: Judged) => {
    const holds = difference(find)(run, other)
    return holds && ({ ...holds, isNeutral: true } as const)
  }),
]

function said({ isRescue = false, ...words }: Told, run: Judged, other: Judged): Said {
  const [here, there] = [brokenIn(run), brokenIn(other)]
  const isWorse = here.some((title) => !there.includes(title))
  const isBetter = isRescue || there.some((title) => !here.includes(title))
  const why = run.verdicts.find(({ holds }) => holds === false)?.why
  return {
    ...words,
    tone: isWorse ? 'broken' : isBetter ? 'kept' : 'plain',
    broken: here,
    ...(why !== undefined && isShort(why) && { why: forPeople(why, run.account.run.plan) }),
  }
}

const brokenIn = ({ verdicts }: Judged): readonly string[] =>
  verdicts.flatMap(({ holds, title }) => (holds === false ? [translate(title)] : []))

function toldBy({ speaks, now }: Finding, account: ObservableState): Told | undefined {
  const { plan } = account.run
  // Who took over, and who is down, can be seen on the stage.
  const first = now.find(({ is }) => is !== 'takesOver')
  const claim = first?.is === 'writes' ? { ...first, on: [] } : first
  const price = now.find((each) => each.is === 'answers')
  if (!claim) return undefined
  const isOver = account.moment.at >= plan.endsAt
  return {
    text: sentencesOf({ speaks: 'nothing', now: [claim], without: [] }, plan, isOver).now,
    ...(price && { price: fewerText(price, plan, isOver) }),
    isRescue: speaks === 'rescue',
  }
}

function fewerText({ client, count, fewer }: Extract<Claim, { is: 'answers' }>, plan: Plan, isOver: boolean): string {
  const other = count > 2 ? String(count + fewer) : timesText(count + fewer)
  if (client === undefined) {
    return count === 0 ? strings.nobodyOks({ other }) : strings.fewerOksOfAll({ times: timesText(count), other })
  }
  const values = { name: nameOf(plan, client), times: timesText(count), other }
  if (count === 0) return isOver ? strings.noOks(values) : strings.noOksSoFar(values)
  return strings.fewerOks(values)
}

const timesText = (count: number): string =>
  count === 1 ? strings.once() : count === 2 ? strings.twice() : strings.times({ count })

/** So many words can be read beside a moving picture. */
const WORDS_MAX = 16
const isShort = (text: string): boolean => text.split(' ').length <= WORDS_MAX

/** A promise that one keeps and the other breaks: what is not judged is neither. */
function promiseIn(run: Judged, other: Judged): Told | undefined {
  for (const verdict of run.verdicts) {
    const twin = other.verdicts.find(({ check }) => check === verdict.check)
    const why = (verdict.holds === false ? verdict : twin)?.why ?? ''
    if (!twin || verdict.holds === null || twin.holds === null || twin.holds === verdict.holds) continue
    if (!isShort(why)) continue
    return { text: verdict.holds ? `${translate(verdict.title)}.` : forPeople(why, run.account.run.plan) }
  }
  return undefined
}

/** What the authors of both expect of it, and comes out otherwise; what is paid for a fix is no outcome. */
function measureIn({ account }: Judged, other: Judged): Told | undefined {
  const [here, there] = [account, other.account].map(({ run, moment }) => metricsAt(run, moment))
  const [names, others] = [account, other.account].map(({ run }) => expectedIn(run.plan))
  const prices = [account, other.account].flatMap(({ run }) => pricesIn(run.plan))
  const name = names?.find((each) => others?.includes(each) && !prices.includes(each) && here?.[each] !== there?.[each])
  const value = here?.[name ?? ''] ?? null
  if (name === undefined || value === null || typeof there?.[name] !== 'number') return undefined
  const isMs = name.endsWith('Ms')
  const measure = measureName(name, account.run.plan.protocol.metrics)
  return { text: strings[isMs ? 'measuredMs' : 'measured']({ measure, value: numberText(value) }) }
}

const expectedIn = ({ authored: { expect } }: Plan): readonly string[] =>
  expect.flatMap((each) => ('measure' in each ? [each.measure] : []))

const pricesIn = ({ authored: { variants = [] } }: Plan): readonly string[] =>
  variants.flatMap(({ id, price }) => (id === 'fixed' && price && 'measure' in price ? [price.measure] : []))

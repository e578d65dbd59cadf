import { getUserEdits, getEditInterventions } from '../../../../core/engine/user-edits.ts'
import type { Micros } from '../../../../core/engine/protocol.ts'
import type { Intervention } from '../../../../core/engine/interventions.ts'
import { describeIntervention } from '../../../scene/intervention-labels.ts'
import { timeText } from '../../../scene/display-names.ts'
import type { Run } from '../../../../runtime/run.ts'
import { verdictsAt } from '../../../../runtime/verdicts.ts'
import { findingOf } from '../change.ts'
import type { Claim, Finding } from '../claims.ts'
import { sentencesOf } from '../sentences.ts'
import { twinsBy } from '../run-pair.ts'
import { objectionsTo } from './judge.ts'
import type { Broken, Done } from './stories.ts'
import { Witness } from './witness.ts'
import { slipsBetween, TOO_LONG } from './wording.ts'

/** What was said at a moment, and what is wrong with it. */
export interface Look {
  readonly at: Micros
  readonly said: string
  readonly problems: readonly string[]
}

const isSame = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b)

/** All that is said of what each act has changed, judged by two runs that are played anew. */
export function tryStory({ run, acts, looks }: Broken): readonly Look[] {
  const { plan } = run
  const here = new Witness(plan.scenario, plan.protocol)
  const others = new Map<Done, Witness>()
  return looks.flatMap((at): readonly Look[] =>
    acts.flatMap((act) => {
      const { intervention: line, isTakenAway } = act
      if (Math.round(line.atMs * 1000) > at) return []
      const found = getUserEdits(plan).find((each) => getEditInterventions(each).some((one) => isSame(one, line)))
      // Two acts of one stroke, and one that takes the other back, or replaces it, are told together.
      if (!found) return []
      const script = [
        ...plan.script.filter((each) => each !== line),
        ...(isTakenAway ? [line] : found.replaced ? [found.replaced] : []),
      ].toSorted((a, b) => a.atMs - b.atMs)
      const there = others.get(act) ?? new Witness(plan.scenario, plan.protocol, script)
      others.set(act, there)
      const finding = findingOf(twinsBy(run, found), run.timeline.momentAt(at))
      const sentences = sentencesOf(finding, plan, at >= plan.endsAt)
      // Silence is no way out.
      if (finding.now.length === 0) return [{ at, said: '', problems: ['nothing is said'] }]
      const isIdle = here.trace.some(
        (event) => event.kind === 'script' && !event.applied && event.at <= at && plan.script[event.line] === line,
      )
      const isLast = act === acts.findLast((each) => Math.round(each.intervention.atMs * 1000) <= at)
      return [
        {
          at,
          said: `${isLast ? '' : `of ${describeIntervention(line, plan)}: `}${[sentences.now, sentences.without].filter(Boolean).join(' ')}`,
          problems: [
            ...objectionsTo(finding, here, there, at, act),
            ...disagreements(finding, run, script, at),
            // Of earlier acts the panel tells, where there is time to read.
            ...slipsBetween(sentences, finding, plan).filter((slip) => isLast || slip !== TOO_LONG),
            ...(isIdle && finding.now[0]?.is !== 'unfit' ? ['it did not apply, and nobody says so'] : []),
          ],
        },
      ]
    }),
  )
}

/** They say that nothing has come of it. */
const NOTHING: ReadonlySet<Claim['is']> = new Set(['unfit', 'already', 'noClock', 'unchanged', 'unnoticed', 'unharmed'])

type Panel = Map<string, boolean | null>

/** Where nothing is said to differ, no promise beside it may be broken in one of the two runs only; else the panel says the same. */
function disagreements(
  { now, without }: Finding,
  run: Run,
  script: readonly Intervention[],
  at: Micros,
): readonly string[] {
  const [here, there] = [run, run.edit(script)].map((each) => {
    each.timeline.advanceTo(at)
    return new Map(verdictsAt(each, each.timeline.momentAt(at)).map(({ check, holds }) => [check, holds]))
  }) as [Panel, Panel]
  const liesIn = (claims: readonly Claim[], panel: Panel) =>
    claims.flatMap((claim) =>
      claim.is === 'promise' && panel.get(claim.promise) !== claim.holds
        ? [`the panel says otherwise of ${claim.promise}`]
        : [],
    )
  const parted = [...here].filter(([check, holds]) => (holds === false) !== (there.get(check) === false))
  return [
    ...liesIn(now, here),
    ...liesIn(without, there),
    ...(without.length === 0 && now.every(({ is }) => NOTHING.has(is))
      ? parted.map(([check]) => `the panel tells of ${check}`)
      : []),
  ]
}

/** `S2 is killed at 5.06 s` as the page names it. */
export const actsText = ({ run: { plan }, acts }: Broken): string =>
  acts
    .map(({ intervention: line, isTakenAway }) => {
      const what = `${timeText(line.atMs * 1000, plan)} ${describeIntervention(line, plan)}`
      return isTakenAway ? `without: ${what}` : what
    })
    .join(' | ')

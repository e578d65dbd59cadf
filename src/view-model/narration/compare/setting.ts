import { subtractScript, isJsonEqual } from '../../../core/engine/user-edits.ts'
import { msToMicros } from '../../../core/engine/protocol.ts'
import type { Plan } from '../../../core/engine/plan.ts'
import type { RunEntry } from '../../../runtime/player/run-list.ts'
import { translate } from '../../../lib/i18n.ts'
import { timeText } from '../../scene/display-names.ts'
import {
  describeIntervention,
  describeInterventions,
  knobName,
  knobText,
  settingText,
} from '../../scene/intervention-labels.ts'
import type { Difference } from './differences.ts'
import { strings } from './strings.ts'

/** What two runs were given that is not the same: that is why they part. */
export function settingDifferences(a: Plan, b: Plan): readonly Difference[] {
  return [
    { what: strings.scenario(), a: translate(a.scenario.title), b: translate(b.scenario.title) },
    { what: strings.protocol(), a: translate(a.protocol.title), b: translate(b.protocol.title) },
    ...(a.protocol === b.protocol ? [...knobDifferences(a, b), ...rules(a, b)] : []),
    { what: strings.seed(), a: String(a.seed), b: String(b.seed) },
    ...lines(a, b),
  ].filter((one) => one.a !== one.b)
}

/** Of every knob, also where both have the same. */
export const knobDifferences = (a: Plan, b: Plan): readonly Difference[] =>
  Object.entries(a.protocol.knobs).map(([id, knob]) => {
    const text = ({ config }: Plan) => settingText(knob, config[id])
    return { what: knobName(knob), a: text(a), b: text(b) }
  })

const rules = (a: Plan, b: Plan): readonly Difference[] =>
  a.protocol.rules.map(({ id, title }) => {
    const text = ({ config }: Plan) => knobText(config.rules[id] !== false)
    return { what: strings.rule({ rule: translate(title) }), a: text(a), b: text(b) }
  })

/** Lines that stand in one script only. */
function lines(a: Plan, b: Plan): readonly Difference[] {
  const only = (mine: Plan, other: Plan) =>
    subtractScript(mine.script, other.script).map((line) => {
      const what = strings.script({ time: timeText(msToMicros(line.atMs), mine) })
      const [act, none] = [describeIntervention(line, mine), strings.absent()]
      return {
        atMs: line.atMs,
        difference: mine === a ? { what, a: act, b: none } : { what, a: none, b: act },
      }
    })
  return [...only(a, b), ...only(b, a)]
    .toSorted((one, other) => one.atMs - other.atMs)
    .map(({ difference }) => difference)
}

/** By what a run differs from the one that it was made of, and from when on. */
export function partedText(entry: RunEntry, parent: RunEntry | undefined): string {
  if (!parent) return strings.asOpened()
  const what = partedBy(entry, parent)
  return entry.forkedAt
    ? strings.partedAt({ what, time: timeText(entry.forkedAt, entry.run.plan) })
    : strings.fromTheStart({ what })
}

/** What it was made as, else the first line of the script that differs, else the first setting. */
function partedBy(entry: RunEntry, parent: RunEntry): string {
  if (entry.title !== undefined && entry.title !== parent.title) return translate(entry.title)
  const line = firstLine(entry, parent)
  if (line !== undefined) return line
  const [setting] = settingDifferences(parent.run.plan, entry.run.plan)
  return setting ? strings.changed({ what: setting.what, before: setting.a, after: setting.b }) : strings.otherwise()
}

function firstLine({ run: { plan } }: RunEntry, { run: { plan: before } }: RunEntry): string | undefined {
  const added = earliestOf(subtractScript(plan.script, before.script))
  const gone = earliestOf(subtractScript(before.script, plan.script))
  if (added.length === 0)
    return gone.length === 0 ? undefined : strings.without({ act: describeInterventions(gone, before) })
  const moved = added.filter((line) => gone.some((old) => isJsonEqual({ ...old, atMs: line.atMs }, line)))
  const act = describeInterventions(added, plan)
  return moved.length === added.length ? strings.moved({ act }) : act
}

const earliestOf = (script: Plan['script']): Plan['script'] => script.filter(({ atMs }) => atMs === script[0]?.atMs)

import { isFaultOrRepair } from '#core/engine/faults/interventions.ts'
import { msToMicros } from '#core/engine/protocol.ts'
import type { ResultKind } from '#core/engine/protocol/results.ts'
import { humanizeTimes } from '#view-model/scene/text/event-sentences.ts'
import { UNSAFE_KINDS, type ShownResult } from '../result.ts'
import type { Context } from './context.ts'
import {
  describeAnyway,
  describeBlame,
  describeDrift,
  describeLasting,
  describeOwnResult,
  describeRulesOff,
  formatResult,
  joinSentences,
} from './remarks.ts'
import type { Aside, Headline } from '../choice/headlines.ts'

/** These stay true whatever happens next. */
const FINAL_KINDS: ReadonlySet<ResultKind> = new Set(['lost-write', 'violation', 'pending'])

export function toShownResult(result: Headline, context: Context): ShownResult {
  const { plan, run, action, isOtherEdit } = context
  const { kind, at, since = at, nodes = [], request, check, isAnyway = false } = result
  const next = plan.script.find((entry) => isFaultOrRepair(entry) && msToMicros(entry.atMs) > since)
  const nextAt = next && !FINAL_KINDS.has(kind) ? msToMicros(next.atMs) : Infinity

  return {
    kind,
    at,
    since,
    until: Math.min(nextAt, run.to),
    nodes,
    request: request?.op.id,
    check,
    faults: result.faults ?? (isAnyway || isOtherEdit ? [] : [action]),
    isAnyway,
    text: humanizeTimes(formatResult(result), plan),
    detail: humanizeTimes(describeSecondLine(result, context), plan),
    contrast: joinSentences(
      isAnyway && describeAnyway(kind, context),
      (UNSAFE_KINDS.has(kind) || result.isServedWithout) && describeRulesOff(context),
    ),
  }
}

/** The causes come first, and other results last. */
function describeSecondLine({ detail, asides = [] }: Headline, context: Context): string {
  const describe = (aside: Aside) => describeAside(aside, context)
  const causes = asides.filter((aside) => !('result' in aside))
  const others = asides.filter((aside) => 'result' in aside)
  return joinSentences(...causes.map(describe), detail, ...others.map(describe))
}

function describeAside(aside: Aside, context: Context): string | undefined {
  switch (aside.is) {
    case 'blame':
      return describeBlame(aside.faults, context)
    case 'drift':
      return describeDrift(context)
    case 'own':
      return describeOwnResult(aside.result, context)
    case 'lasting':
      return describeLasting(aside.result, !aside.result.isAnyway, context)
  }
}

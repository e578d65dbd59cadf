import {
  isToggleFault,
  type Intervention,
  type InterventionKind,
  type InterventionOf,
} from '../../core/engine/interventions.ts'
import type { Plan } from '../../core/engine/plan.ts'
import { translate } from '../../lib/i18n.ts'
import { timerText } from './display-names.ts'
import type { Rest } from './fault-intervals.ts'
import { switches } from './fault-strings.ts'
import { strings } from './intervention-sentence-strings.ts'
import { strings as narrates } from './narrate-strings.ts'
import { knobName, settingText } from './intervention-labels.ts'
import { requestText } from './requests.ts'
import { strings as sceneSays } from './strings.ts'

/** What `narrate.ts` tells itself. */
type ToldThere = 'crash' | 'restart' | 'wipe' | 'pause' | 'resume' | 'partition' | 'heal'
type Line = Extract<Intervention, { do: Exclude<InterventionKind, ToldThere> }>
type LinkLine = InterventionOf<'cut' | 'lossy' | 'slowLink' | 'bandwidth'>

const msText = (ms: number) => sceneSays.milliseconds({ number: Math.abs(ms) })

/** A line that was carried out, as an event: `The message “verdict” from S1 to S3 is dropped.` Of whom, by name, in the line's order. */
export function happened(line: Line, [node = '', other = '']: readonly string[], plan: Plan): string {
  if (isToggleFault(line)) return switches[line.do][line.on ? 'started' : 'ended']({ node })
  switch (line.do) {
    case 'slow':
      return line.delayMs === 0 ? strings.fullSpeed({ node }) : strings.slow({ node, time: msText(line.delayMs) })
    case 'skew': {
      if (line.offsetMs === 0) return strings.right({ node })
      return strings[line.offsetMs > 0 ? 'ahead' : 'behind']({ node, time: msText(line.offsetMs) })
    }
    case 'drift': {
      if (line.driftPpm === 0) return strings.steady({ node })
      return strings[line.driftPpm > 0 ? 'fast' : 'late']({ node, number: Math.abs(line.driftPpm) })
    }
    case 'timeout':
      return narrates.timerMadeToFire({ node, timer: timerText(line.timer) })
    case 'add':
      return strings.added({ node })
    case 'remove':
      return strings.removed({ node })
    case 'cut':
    case 'lossy':
    case 'slowLink':
    case 'bandwidth':
      return ofLink(line, strings[line.oneWay ? 'oneWay' : 'bothWays']({ from: node, to: other }), plan)
    case 'drop':
    case 'duplicate':
    case 'hold':
    case 'release':
    case 'tamper': {
      const way = strings.oneWay({ from: node, to: other })
      const message =
        line.type === undefined ? strings.message({ way }) : strings.messageOf({ way, type: timerText(line.type) })
      return line.do === 'hold' && line.forMs !== undefined
        ? strings.holdFor({ message, time: msText(line.forMs) })
        : strings[line.do]({ message })
    }
    case 'op': {
      const values = { node, request: requestText(line, plan) }
      return line.client === undefined ? narrates.operatorAsks(values) : narrates.asks(values)
    }
    case 'set': {
      const { knobs, rules } = plan.protocol
      const knob = knobs[line.knob ?? '']
      if (knob) return strings.setKnob({ knob: knobName(knob), value: settingText(knob, line.value) })
      const rule = translate(rules.find(({ id }) => id === line.rule)?.title ?? line.rule ?? '')
      return strings[line.on ? 'switchedOn' : 'switchedOff']({ rule })
    }
  }
}

/** The same of a server that is down or paused, which is neither slow nor quick. */
export function happenedAtRest(line: Line, names: readonly string[], rest: Rest, plan: Plan): string {
  const [node = ''] = names
  const state = sceneSays[rest]()
  switch (line.do) {
    case 'slow':
      return line.delayMs === 0
        ? strings.wouldBeQuick({ node, state })
        : strings.wouldBeSlow({ node, state, time: msText(line.delayMs) })
    case 'noFsync':
      return strings[line.on ? 'wouldNotSync' : 'wouldSync']({ node, state })
    default:
      return strings.atRest({ text: happened(line, names, plan), node, state })
  }
}

function ofLink(line: LinkLine, way: string, plan: Plan): string {
  if (line.do === 'bandwidth') {
    if (line.kbps === null) return strings.wide({ way })
    return strings.narrow({ way, bandwidth: sceneSays.bandwidth({ number: line.kbps }) })
  }
  const messages =
    line.type === undefined ? strings.messages({ way }) : strings.messagesOf({ way, type: timerText(line.type) })
  if (line.do === 'cut') return strings.cut({ messages })
  const text = line.do === 'lossy' ? lossText(line.pct, messages, plan) : slownessText(line.delayMs, messages)
  const isOfSomeKind = plan.script.some((each) => each.do === line.do && each.type !== undefined)
  return line.type === undefined && isOfSomeKind ? strings.someKinds({ text }) : text
}

function lossText(pct: number, messages: string, { scenario: { network = {} } }: Plan): string {
  if (pct === 0) return strings.lossless({ messages })
  const losesAnyway = [network, ...(network.links ?? [])].some(({ lossPct = 0 }) => lossPct > 0)
  return strings[losesAnyway ? 'lossier' : 'lossy']({ messages, share: sceneSays.percent({ number: pct }) })
}

const slownessText = (delayMs: number, messages: string): string =>
  delayMs === 0 ? strings.quickLink({ messages }) : strings.slowLink({ messages, time: msText(delayMs) })

import type { Knob } from '../../core/engine/protocol.ts'
import { isToggleFault, type Intervention } from '../../core/engine/interventions.ts'
import type { Plan } from '../../core/engine/plan.ts'
import { isLifecycleIntervention } from '../../core/engine/user-edits.ts'
import { translate } from '../../lib/i18n.ts'
import { listOf, nameOf, timerText, timeText } from './display-names.ts'
import { switches } from './fault-strings.ts'
import { requestText } from './requests.ts'
import { strings } from './intervention-label-strings.ts'
import { strings as sceneSays } from './strings.ts'

const msText = (ms: number) =>
  Math.abs(ms) >= 1000 ? sceneSays.seconds({ number: ms / 1000 }) : sceneSays.milliseconds({ number: ms })
const signed = (ms: number) => `${ms < 0 ? '−' : '+'}${msText(Math.abs(ms))}`

/** A line of the script as an order: `Crash S1`, `Cut S1 from S2`. */
export function describeIntervention(line: Intervention, plan: Plan): string {
  const name = (id: string) => nameOf(plan, id)
  if (isToggleFault(line)) return switches[line.do][line.on ? 'toStart' : 'toEnd']({ node: name(line.node) })
  switch (line.do) {
    case 'crash':
      return strings.crash({ node: name(line.node) })
    case 'restart':
      return strings.restart({ node: name(line.node) })
    case 'wipe':
      return strings.wipe({ node: name(line.node) })
    case 'pause':
      return strings.pause({ node: name(line.node) })
    case 'resume':
      return strings.resume({ node: name(line.node) })
    case 'slow':
      return line.delayMs === 0
        ? strings.fullSpeed({ node: name(line.node) })
        : strings.slow({ node: name(line.node), time: msText(line.delayMs) })
    case 'skew':
      return strings.skew({ node: name(line.node), offset: signed(line.offsetMs) })
    case 'drift':
      return strings.drift({ node: name(line.node), number: line.driftPpm })
    case 'timeout':
      return strings.timeout({ node: name(line.node), timer: timerText(line.timer) })
    case 'add':
      return strings.addNode({ node: name(line.node) })
    case 'remove':
      return strings.remove({ node: name(line.node) })
    case 'partition':
      return strings.partition({
        sides: line.sides.map((side) => listOf(side.map(name)) || strings.nobody()).join(' | '),
      })
    case 'cut':
      return strings.cut({ link: linkText(line, plan) })
    case 'lossy':
      return line.pct === 0
        ? strings.noLoss({ link: linkText(line, plan) })
        : strings.lose({ share: sceneSays.percent({ number: line.pct }), link: linkText(line, plan) })
    case 'slowLink':
      return line.delayMs === 0
        ? strings.linkAtFullSpeed({ link: linkText(line, plan) })
        : strings.slowLink({ link: linkText(line, plan), time: msText(line.delayMs) })
    case 'bandwidth':
      return line.kbps === null
        ? strings.fullWidth({ link: linkText(line, plan) })
        : strings.narrow({
            link: linkText(line, plan),
            bandwidth: sceneSays.bandwidth({ number: line.kbps }),
          })
    case 'heal': {
      if (line.partitionOnly) return strings.healPartition()
      const [end, other] = [line.from, line.to].flatMap((id) => id ?? [])
      if (end === undefined) return line.all ? strings.healAll() : strings.heal()
      const act =
        other === undefined
          ? strings.healLinks({ node: name(end) })
          : strings.healLink({ link: `${name(end)} ↔ ${name(other)}` })
      return line.all ? strings.andRestart({ act }) : act
    }
    case 'drop':
      return strings.drop({ message: messageText(line, plan) })
    case 'duplicate':
      return strings.duplicate({ message: messageText(line, plan) })
    case 'hold': {
      const message = messageText(line, plan)
      return line.forMs === undefined
        ? strings.hold({ message })
        : strings.holdFor({ message, time: msText(line.forMs) })
    }
    case 'release':
      return strings.release({ message: messageText(line, plan) })
    case 'tamper':
      return strings.tamper({ message: messageText(line, plan) })
    case 'op': {
      const request = requestText(line, plan)
      return line.client === undefined
        ? strings.request({ node: name(line.node ?? ''), request })
        : strings.asks({ node: name(line.client), request })
    }
    case 'set': {
      const { knobs, rules } = plan.protocol
      const knob = knobs[line.knob ?? '']
      if (knob) return strings.setKnob({ knob: knobName(knob), value: settingText(knob, line.value) })
      const rule = translate(rules.find((one) => one.id === line.rule)?.title ?? line.rule ?? '')
      return line.on ? strings.switchOn({ rule }) : strings.switchOff({ rule })
    }
  }
}

/** Several lines as one label: `Crash S2, S3 and S4`, `Cut S1 ↔ S2 and 3 more at the same time`. They must have the same time. */
export function describeInterventions(lines: readonly Intervention[], plan: Plan): string {
  const [first, ...others] = lines
  if (!first) return ''
  if (others.length === 0) return describeIntervention(first, plan)
  const nodes = lines.flatMap((line) => (isLifecycleIntervention(line) && line.do === first.do ? line.node : []))
  return isLifecycleIntervention(first) && nodes.length === lines.length
    ? strings[first.do]({ node: listOf(nodes.map((id) => nameOf(plan, id))) })
    : strings.andMore({ act: describeIntervention(first, plan), count: others.length })
}

interface LinkLine {
  readonly from: string
  readonly to: string
  readonly oneWay?: boolean | undefined
  readonly type?: string | undefined
}
type MessageLine = Extract<Intervention, { do: 'drop' | 'duplicate' | 'hold' | 'release' | 'tamper' }>

/** `S1 ↔ S2`, `S1 → S2 for vote`. */
function linkText({ from, to, oneWay, type }: LinkLine, plan: Plan): string {
  const link = `${nameOf(plan, from)} ${oneWay ? '→' : '↔'} ${nameOf(plan, to)}`
  return type ? strings.linkFor({ link, type }) : link
}

/** `the next vote S1 → S2`. */
function messageText({ type, from, to, nth, sentAtMs }: MessageLine, plan: Plan): string {
  const message = `${type ?? strings.anyMessage()} ${nameOf(plan, from)} → ${nameOf(plan, to)}`
  if (sentAtMs !== undefined) return strings.sentMessage({ message, time: timeText(sentAtMs * 1000, plan) })
  return nth === undefined || nth === 1
    ? strings.nextMessage({ message })
    : strings.laterMessage({ message, number: nth })
}

/** What its label says before it explains, or lists what there is to choose from. */
export const knobName = ({ label }: Knob): string => translate(label).split(/:| \(/, 1)[0] ?? ''

/** A knob's value with its unit. */
export function settingText({ unit }: Knob, value: unknown): string {
  const text = translate(knobText(value))
  return unit === undefined ? text : `${text} ${translate(unit)}`
}

/** A knob's value: `150–300` for a range, `on` for a flag. */
export function knobText(value: unknown): string {
  if (Array.isArray(value)) return value.join('–')
  if (typeof value === 'boolean') return value ? strings.on() : strings.off()
  return String(value)
}

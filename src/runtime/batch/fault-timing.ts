import { getEditInterventions, groupLinkEdits } from '../../core/engine/user-edits.ts'
import { getInterventionTraits, type Intervention } from '../../core/engine/interventions.ts'
import { tidy } from './steps.ts'

/** An act of the script at another time. Scripts ascend by time here, as a plan has them. */

export interface Movable {
  /** Its first line, and that line's place in the script. */
  readonly line: Intervention
  readonly place: number
  /** The lines that end it and nothing else. They move along, so that a fault lasts as long wherever it begins. */
  readonly ends: readonly Intervention[]
  /** All that move, by their places. */
  readonly places: readonly number[]
  /** It comes neither before a fault that it ends, nor after a line that ends it together with others. */
  readonly earliestMs: number
  readonly latestMs: number
}

/** Each line is held against each other one, and nobody chooses among more. */
const LINES_MOST = 500

/** None of a longer script. A line that names a message by the moment at which it was sent means nothing at another time. */
export function movablesOf(script: readonly Intervention[]): readonly Movable[] {
  if (script.length > LINES_MOST) return []
  const endings = endingsOf(script)
  const places = new Map(script.map((line, place) => [line, place]))
  return groupLinkEdits(script)
    .filter(({ intervention: line }) => !('sentAtMs' in line) || line.sentAtMs === undefined)
    .map((act) => {
      const own = getEditInterventions(act)
      const ending = [...endings].filter(([, faults]) => faults.some((fault) => own.includes(fault)))
      const ends = ending.flatMap(([end, faults]) => (faults.every((fault) => own.includes(fault)) ? [end] : []))
      const staying = ending.map(([end]) => end).filter((end) => !ends.includes(end))
      const ended = own.flatMap((line) => endings.get(line) ?? [])
      return {
        line: act.intervention,
        place: places.get(act.intervention) ?? 0,
        ends,
        places: [...own, ...ends].map((line) => places.get(line) ?? 0),
        earliestMs: Math.max(0, ...ended.map(({ atMs }) => atMs)),
        latestMs: Math.min(...staying.map(({ atMs }) => atMs)),
      }
    })
}

/** Lines keep their places: a plan puts them in order. */
export const movedTo = (script: readonly Intervention[], { line, places }: Movable, atMs: number) =>
  script.map((each, place): Intervention =>
    places.includes(place) ? { ...each, atMs: tidy(each.atMs + atMs - line.atMs) } : each,
  )

/** Of each line that ends faults, which. */
function endingsOf(script: readonly Intervention[]): ReadonlyMap<Intervention, readonly Intervention[]> {
  const endings = new Map<Intervention, readonly Intervention[]>()
  let open: readonly Intervention[] = []
  for (const line of script) {
    const named = open.filter((fault) => isEndedBy(fault, line))
    // Who `@leader` is, only the run knows: a restart that follows no crash of its node is meant for such a one.
    const ended = named.length > 0 ? named : open.filter((fault) => isEndedByRole(fault, line)).slice(0, 1)
    if (ended.length > 0) endings.set(line, ended)
    open = [...open.filter((fault) => !ended.includes(fault)), ...(isOn(line) ? [line] : [])]
  }
  return endings
}

const isOn = (line: Intervention): boolean =>
  getInterventionTraits(line.do).isFault && getInterventionTraits(line.do).lasting?.isActive(line) !== false

function isEndedByRole(fault: Intervention, line: Intervention): boolean {
  if (!('node' in fault && 'node' in line) || line.node === undefined) return false
  const isByRole = [fault.node, line.node].some((node) => node?.startsWith('@'))
  return isByRole && isEndedBy({ ...fault, node: line.node }, line)
}

const mends: Partial<Record<Intervention['do'], Intervention['do']>> = {
  crash: 'restart',
  pause: 'resume',
  hold: 'release',
}

function isEndedBy(fault: Intervention, line: Intervention): boolean {
  const { target: to, lasting: lasts } = getInterventionTraits(fault.do)
  if (line.do !== 'heal') {
    const isItsEnd = lasts ? line.do === fault.do && !lasts.isActive(line) : mends[fault.do] === line.do
    return isItsEnd && String(namedIn(fault)) === String(namedIn(line))
  }
  if (line.partitionOnly) return fault.do === 'partition'
  if (to === 'link' || to === 'network') return namedIn(line).every((node) => namedIn(fault).includes(node))
  return line.all === true && (fault.do === 'crash' || fault.do === 'pause')
}

/** The node or the ends of the link; a link that is meant both ways is the same from either end. */
function namedIn(line: Intervention): readonly string[] {
  const { node, from, to, oneWay } = line as Partial<Record<'node' | 'from' | 'to', string>> & {
    oneWay?: boolean
  }
  const named = [node, from, to].filter((each) => each !== undefined)
  return oneWay ? named : named.toSorted()
}

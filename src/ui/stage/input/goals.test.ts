import { isDeepStrictEqual } from 'node:util'
import { expect, test } from 'vitest'
import { actionsFor } from './actions.ts'
import { fill, type Action, type Answers } from './actions/action.ts'
import { loadScenario, scenarioIds } from '../../../content/scenario-registry.ts'
import { loadProtocol } from '../../../content/protocol-registry.ts'
import type { Intervention } from '../../../core/engine/interventions.ts'
import type { MessageId } from '../../../core/engine/trace.ts'
import type { World } from '../../../core/engine/world.ts'
import { replaySolution } from '../../../runtime/exercise-grading/grade.ts'
import { Run } from '../../../runtime/run.ts'
import type { StageTarget } from '../../state/stage-target.ts'

/**
 * Every goal of the library can be reached with what is on the screen: each solution is played as a learner would, who has the told
 * script, may take lines out of it, and for the rest must find an act where the page offers it.
 */

const isSame = (a: unknown, b: unknown): boolean => isDeepStrictEqual(a, b)

/** Where the run has got to when it is acted upon. */
const worldOf = (run: Run, atMs: number) => {
  run.timeline.advanceTo(atMs * 1000)
  const moment = run.timeline.momentAt(atMs * 1000)
  return { moment, world: run.timeline.worldAt(moment) }
}

/** What has to be typed into the form for this line. */
const answersFor = ({ form = [] }: Action, line: Intervention): Answers =>
  Object.fromEntries(
    form.flatMap(({ name, kind }) => {
      const wanted = name
        .split('.')
        .reduce<unknown>((part, place) => (part as Record<string, unknown> | undefined)?.[place], line) as
        | string
        | number
        | boolean
        | undefined
      if (wanted === undefined) return kind === 'choice' ? [[name, '']] : []
      return [[name, kind === 'toggle' ? wanted === true : String(wanted)]]
    }),
  )

const untimed = (line: Intervention): object => ({ ...line, atMs: undefined })

/** `@leader` is whoever leads then: a learner sees the crown. */
function named(run: Run, line: Intervention): Intervention {
  if (!('node' in line) || line.node !== '@leader') return line
  const { protocol } = run.plan
  const leaders = worldOf(run, line.atMs).world.nodes.filter(
    ({ state: now, client }) => !client && now.up === 'up' && protocol.view(now).kind === 'leader',
  )
  const latest = leaders.toSorted(
    (a, b) => (protocol.view(b.state).epoch ?? 0) - (protocol.view(a.state).epoch ?? 0),
  )[0]
  return { ...line, node: latest?.state.id ?? line.node }
}

/** Sides have no order, and whoever is down is on none. */
const sidesOf = ({ sides }: { readonly sides: readonly (readonly string[])[] }, world: World) => {
  const isUp = (id: string) => world.nodes.some(({ state: now }) => now.id === id && now.up === 'up')
  return sides.map((side) => side.filter(isUp).toSorted().join()).toSorted()
}

/** The act as the menus of these targets give it. */
function offered(run: Run, line: Intervention, targets: readonly StageTarget[]): Intervention | undefined {
  const { world } = worldOf(run, line.atMs)
  for (const target of targets) {
    for (const action of actionsFor(target, world, run.plan)) {
      const act = fill(action, answersFor(action, line))
      if (isSame({ ...act, atMs: undefined }, untimed(line))) return { ...act, atMs: line.atMs }
    }
  }
  return undefined
}

/** The message that a line means by counting: pointed at while it is on its way. */
function birthOf(run: Run, line: Extract<Intervention, { do: 'drop' | 'hold' | 'tamper' }>): MessageId | undefined {
  run.timeline.advanceTo(run.plan.endsAt)
  const sent = run.timeline.trace.filter(
    (event) =>
      event.kind === 'send' &&
      event.at >= line.atMs * 1000 &&
      event.birth.from === line.from &&
      event.birth.to === line.to &&
      (line.type === undefined || event.birth.type === line.type),
  )
  const found = sent[(line.nth ?? 1) - 1]
  return found?.kind === 'send' ? found.birth : undefined
}

function actsFor(run: Run, line: Intervention): readonly Intervention[] {
  const { plan } = run
  const { world } = worldOf(run, line.atMs)
  const ids = world.nodes.map(({ state: now }) => now.id)
  switch (line.do) {
    // Settings and safety rules have a row each in the panel.
    case 'set':
    case 'heal':
      return [line]
    case 'partition': {
      const cutOff = ids
        .flatMap((id) => actionsFor({ kind: 'node', id }, world, plan))
        .some(({ line: act }) => act.do === 'partition' && isSame(sidesOf(act, world), sidesOf(line, world)))
      if (cutOff) return [line]
      // Any nodes can be ticked; the others are the other side.
      const [side = []] = line.sides
      return [{ ...line, sides: [side, ids.filter((id) => !side.includes(id))] }]
    }
    case 'drop':
    case 'hold':
    case 'tamper': {
      const birth = birthOf(run, line)
      if (!birth) return []
      const atMs = birth.sentAt / 1000
      const { world: then } = worldOf(run, atMs)
      const of = (kind: string) =>
        actionsFor({ kind: 'message', messageId: birth }, then, plan).find(({ id }) => id === kind)
      const act = of(line.do)
      if (!act) return []
      const first = { ...fill(act, answersFor(act, line)), atMs } as Intervention
      if (line.do !== 'hold' || line.forMs === undefined) return [first]
      return [first, { ...act.line, do: 'release', atMs: atMs + line.forMs } as Intervention]
    }
    default: {
      const targets: readonly StageTarget[] = [
        ...ids.map((id): StageTarget => ({ kind: 'node', id })),
        ...('from' in line && 'to' in line ? [{ kind: 'link', from: line.from, to: line.to } as const] : []),
      ]
      const act = offered(run, line, targets)
      return act ? [act] : []
    }
  }
}

test.each(scenarioIds)('the goal of %s can be reached with what is on the screen', async (id) => {
  const scenario = await loadScenario(id)
  const { reached, solution } = scenario.lesson ?? {}
  if (!reached || !solution) return
  const protocol = await loadProtocol(scenario.protocol)
  const kept = scenario.script.filter((line) => solution.some((each) => isSame(each, line)))
  let run = Run.create({ ...scenario, script: kept }, protocol)
  for (const line of solution.filter((each) => !kept.some((own) => isSame(own, each)))) {
    const acts = actsFor(run, named(run, line))
    expect(acts, `nothing on the screen does ${JSON.stringify(line)}`).not.toEqual([])
    for (const act of acts) run = run.intervene(worldOf(run, act.atMs).moment, act)
  }
  const { script, knobs = {}, rulesOff = [] } = run.plan.scenario
  const { state } = replaySolution({ script, knobs, rulesOff }, { authored: scenario, goal: reached }, protocol)
  expect(state).toBe('reached')
})

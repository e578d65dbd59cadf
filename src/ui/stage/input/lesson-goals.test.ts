import { isDeepStrictEqual as isSame } from 'node:util'
import { expect, test } from 'vitest'
import { getMenuActions } from './actions/target-actions.ts'
import { buildInterventionFromForm, type InterventionMenuAction, type FormValues } from './actions/menu-action.ts'
import { loadScenario, scenarioIds } from '#content/scenario-registry.ts'
import { loadProtocolById } from '#content/protocol-registry.ts'
import type { Intervention } from '#core/engine/faults/interventions.ts'
import type { MessageId } from '#core/engine/trace.ts'
import type { WorldSnapshot } from '#core/engine/world.ts'
import { gradeExerciseSolution } from '#runtime/exercise/grade.ts'
import { Run } from '#runtime/run.ts'
import type { StageClickTarget } from '#ui/state/stage-targets.ts'
import { advanceTestRunToMs } from '../testing/run.ts'

/**
 * Checks that every lesson goal can be reached through the UI. Each solution is replayed as a learner would: start from
 * the authored script, remove interventions, and find each added one in a menu or panel.
 */

const formValuesFor = ({ form = [] }: InterventionMenuAction, intervention: Intervention): FormValues =>
  Object.fromEntries(
    form.flatMap(({ name, kind }): readonly [string, FormValues[string]][] => {
      const found = name.split('.').reduce((part: unknown, key) => Reflect.get(part ?? {}, key), intervention)
      const value = found as string | number | boolean | undefined
      if (kind === 'multiChoice' && Array.isArray(found)) return [[name, found]]
      if (value === undefined) return kind === 'choice' ? [[name, '']] : []
      return [[name, kind === 'toggle' ? value === true : String(value)]]
    }),
  )

const untimed = (intervention: Intervention): object => ({ ...intervention, atMs: undefined })

/** Replaces `@leader` with the current leader, whom a learner recognizes by the crown. */
function resolveLeader(run: Run, intervention: Intervention): Intervention {
  if (!('node' in intervention) || intervention.node !== '@leader') return intervention
  const { protocol } = run.plan
  const leaders = advanceTestRunToMs(run, intervention.atMs).world.nodes.filter(
    ({ state, client }) => !client && state.up === 'up' && protocol.view(state).kind === 'leader',
  )
  const latest = leaders.toSorted(
    (a, b) => (protocol.view(b.state).epoch ?? 0) - (protocol.view(a.state).epoch ?? 0),
  )[0]
  return { ...intervention, node: latest?.state.id ?? intervention.node }
}

/** Normalizes a partition for comparison: sorts the sides and omits nodes that are not up. */
const normalizeSides = ({ sides }: { readonly sides: readonly (readonly string[])[] }, world: WorldSnapshot) => {
  const isUp = (id: string) => world.nodes.some(({ state }) => state.id === id && state.up === 'up')
  return sides.map((side) => side.filter(isUp).toSorted().join()).toSorted()
}

function findInMenus(
  run: Run,
  intervention: Intervention,
  targets: readonly StageClickTarget[],
): Intervention | undefined {
  const { world } = advanceTestRunToMs(run, intervention.atMs)
  for (const target of targets) {
    for (const action of getMenuActions(target, world, run.plan)) {
      const built = buildInterventionFromForm(action, formValuesFor(action, intervention))
      if (isSame({ ...built, atMs: undefined }, untimed(intervention))) return { ...built, atMs: intervention.atMs }
    }
  }
  return undefined
}

/** Finds the message that an intervention selects by `nth`, which a learner would click while it is in flight. */
function findMessageId(
  run: Run,
  intervention: Extract<Intervention, { do: 'drop' | 'hold' | 'tamper' }>,
): MessageId | undefined {
  run.timeline.advanceTo(run.plan.endsAt)
  const sent = run.timeline.trace.filter(
    (event) =>
      event.kind === 'send' &&
      event.at >= intervention.atMs * 1000 &&
      event.messageId.from === intervention.from &&
      event.messageId.to === intervention.to &&
      (intervention.type === undefined || event.messageId.type === intervention.type),
  )
  const found = sent[(intervention.nth ?? 1) - 1]
  return found?.kind === 'send' ? found.messageId : undefined
}

function toUiInterventions(run: Run, intervention: Intervention): readonly Intervention[] {
  const { plan } = run
  const { world } = advanceTestRunToMs(run, intervention.atMs)
  const ids = world.nodes.map(({ state }) => state.id)
  switch (intervention.do) {
    // The inspector has a row for each setting and safety rule. Its Traitor tab offers every strategy and message form.
    case 'byzantine':
    case 'send':
    case 'set':
    case 'heal':
      return [intervention]
    case 'partition': {
      const cutOff = ids
        .flatMap((id) => getMenuActions({ kind: 'node', id }, world, plan))
        .some(
          ({ intervention: offer }) =>
            offer.do === 'partition' && isSame(normalizeSides(offer, world), normalizeSides(intervention, world)),
        )
      if (cutOff) return [intervention]
      // The faults panel lets the user check any nodes for one side; the rest form the other.
      const [side = []] = intervention.sides
      return [{ ...intervention, sides: [side, ids.filter((id) => !side.includes(id))] }]
    }
    case 'drop':
    case 'hold':
    case 'tamper': {
      const messageId = findMessageId(run, intervention)
      if (!messageId) return []
      const atMs = messageId.sentAt / 1000
      const { world: then } = advanceTestRunToMs(run, atMs)
      const findAction = (kind: string) =>
        getMenuActions({ kind: 'message', messageId }, then, plan).find(({ id }) => id === kind)
      const action = findAction(intervention.do)
      if (!action) return []
      const first = { ...buildInterventionFromForm(action, formValuesFor(action, intervention)), atMs } as Intervention
      if (intervention.do !== 'hold' || intervention.forMs === undefined) return [first]
      return [first, { ...action.intervention, do: 'release', atMs: atMs + intervention.forMs } as Intervention]
    }
    case 'release': {
      const { from, to, type } = intervention
      const waiting = world.inFlight.filter(({ messageId: id }) => id.from === from && id.to === to && id.type === type)
      const offers = waiting.flatMap(({ messageId }) => getMenuActions({ kind: 'message', messageId }, world, plan))
      return offers.some((offer) => offer.intervention.do === 'release') ? [intervention] : []
    }
    default: {
      const targets: readonly StageClickTarget[] = [
        ...ids.map((id): StageClickTarget => ({ kind: 'node', id })),
        ...('from' in intervention && 'to' in intervention
          ? [{ kind: 'link', from: intervention.from, to: intervention.to } as const]
          : []),
      ]
      const found = findInMenus(run, intervention, targets)
      return found ? [found] : []
    }
  }
}

test.each(scenarioIds)('the goal of %s can be reached through the UI', async (id) => {
  const scenario = await loadScenario(id)
  const { reached, solution } = scenario.lesson ?? {}
  if (!reached || !solution) return
  const protocol = await loadProtocolById(scenario.protocol)
  const shared = scenario.script.filter((intervention) => solution.some((step) => isSame(step, intervention)))
  let run = Run.create({ ...scenario, script: shared }, protocol)
  for (const intervention of solution.filter((step) => !shared.some((other) => isSame(other, step)))) {
    const steps = toUiInterventions(run, resolveLeader(run, intervention))
    expect(steps, `no UI action produces ${JSON.stringify(intervention)}`).not.toEqual([])
    for (const step of steps) run = run.intervene(advanceTestRunToMs(run, step.atMs).moment, step)
  }
  const { script, knobs = {}, rulesOff = [] } = run.plan.scenario
  const exercise = { authored: scenario, goal: reached }
  const { state } = gradeExerciseSolution({ script, knobs, rulesOff }, exercise, protocol)
  expect(state).toBe('reached')
})

// @module-tag slow
import { afterAll, expect, test, vi } from 'vitest'
import { loadScenario } from '#content/scenario-registry.ts'
import { getInterventionName } from '#core/checkers/learner-edits.ts'
import { getPermission } from '#core/checkers/learner-goal.ts'
import type { Intervention } from '#core/engine/faults/interventions.ts'
import { usesManualDelivery } from '#core/engine/network/scheduler-moves.ts'
import { createRunPlan } from '#core/engine/plan.ts'
import { getApplicableKnobs, getApplicableRules } from '#core/engine/protocol/applicable-settings.ts'
import { subtractInterventions } from '#core/engine/scenario/user-edits.ts'
import { startGoalAttempt } from '#features/course/lesson/goal/attempt.ts'
import { isSameJsonValue } from '#lib/json-equality.ts'
import { omit } from '#lib/omit.ts'
import {
  buildInterventionFromForm,
  type FormValues,
  type InterventionMenuAction,
} from '#ui/stage/input/actions/menu-action.ts'
import { getPanelActions } from '#ui/stage/input/actions/target-actions.ts'
import type { StageClickTarget } from '#ui/state/stage-targets.ts'
import { useUiStore } from '#ui/state/ui-store.ts'
import { getDrawnMoment } from '#ui/timeline/furthest-moment.ts'
import { selectedScenarioIds } from '#testing/selection.ts'
import { isGoalAction } from './goal-actions.ts'
import { GoalUser } from './testing/goal-user.ts'

// Manual delivery and the Traitor tab ask for the screen's width, and mark the page as loading.
vi.stubGlobal('matchMedia', () => ({ matches: true }))
vi.stubGlobal('requestAnimationFrame', () => 0)
vi.stubGlobal('document', { documentElement: { removeAttribute: () => undefined }, fonts: {} })
afterAll(() => {
  vi.unstubAllGlobals()
  useUiStore.setState(useUiStore.getInitialState())
})

const REACHED = '✓ Goal reached'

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

/** Returns the current leader, whom a learner recognizes by the crown. */
function findLeader({ player, workspace: { protocol } }: GoalUser): string {
  const servers = player.world().nodes.filter(({ state, client }) => !client && state.up === 'up')
  return servers.find(({ state }) => protocol.view(state).kind === 'leader')?.state.id ?? ''
}

function chooseFromMenus(user: GoalUser, step: Intervention): GoalUser {
  const targets: StageClickTarget[] = user.player.world().nodes.map(({ state }) => ({ kind: 'node', id: state.id }))
  if ('from' in step && step.from && step.to) targets.push({ kind: 'link', from: step.from, to: step.to })

  const offer = targets
    .flatMap((target) => getPanelActions(target, user.player))
    .map((action) => buildInterventionFromForm(action, formValuesFor(action, step)))
    .find((built) => isSameJsonValue({ ...built, atMs: step.atMs }, step))

  // A menu does not offer what has already happened.
  return offer ? user.press(offer) : user.enterTime(step)
}

/** Does one step of a sample solution with the control that a learner would use. */
function perform(user: GoalUser, step: Intervention): GoalUser {
  if (user.player.world().isManual) user.playUntilPause()
  else user.at(step.atMs)

  const { plan } = user.player.run()
  const { nodes, inFlight, config } = user.player.world()

  switch (step.do) {
    case 'set': {
      const knobs = getApplicableKnobs(plan, config).map(([name]) => name)
      const rules = getApplicableRules(plan, config).map(({ id }) => id)
      const name = step.knob ?? step.rule ?? ''
      if (![...knobs, ...rules].includes(name)) throw new Error(`The setting ${name} is not listed.`)

      // A learner often plays a little before looking for the setting.
      return user.at(plan.scenario.endMs / 10).set(omit(step, 'atMs'))
    }
    case 'crash':
      if (step.reaching) return chooseFromMenus(user, step)
      return user.useTool('kill', step.node === '@leader' ? findLeader(user) : step.node)
    case 'heal':
      return user.press({ do: 'heal' })
    case 'partition': {
      const [side = [], [alone = ''] = []] = step.sides
      if (step.sides.flat().length < nodes.length) return user.choose(alone, 'cutOff')

      const others = nodes.map(({ state }) => state.id).filter((id) => !side.includes(id))
      return user.press({ do: 'partition', sides: [side, others] })
    }
    case 'drop':
    case 'hold':
      return user.pickMessage(step)
    case 'release': {
      const { from, to, type } = step
      const message = inFlight.find(({ messageId: id }) => id.from === from && id.to === to && id.type === type)
      return message ? user.choose({ kind: 'message', messageId: message.messageId }, 'release') : user
    }
    // The Traitor tab offers every strategy and message.
    case 'byzantine':
    case 'send':
      return user.press(step)
    default:
      return chooseFromMenus(user, step)
  }
}

test.each(selectedScenarioIds)('the goal of %s is reached with the tools and buttons', async (id) => {
  const scenario = await loadScenario(id)
  const { reached, solution } = scenario.lesson ?? {}
  if (!reached || !solution) return

  const user = await GoalUser.open(id)
  const { script, protocol } = user.player.run().plan
  const solved = createRunPlan({ ...scenario, script: solution }, protocol).script

  user.readStatus()
  const { endsAt, scenario: opened } = user.player.run().plan
  expect(getDrawnMoment(user.player, true).at).toBe(usesManualDelivery(opened) ? 0 : endsAt)

  // The forms open empty, unless only one node can act.
  const offers = user.player
    .world()
    .nodes.map(({ state }) => getPanelActions({ kind: 'node', id: state.id }, user.player))
    .map((actions) => actions.filter((action) => isGoalAction(action, reached, user.player.run().plan)))
    .filter((actions) => actions.length > 0)
  for (const action of offers.length === 1 ? offers.flat() : []) {
    expect(user.press(buildInterventionFromForm(action, {})).readStatus()).not.toContain(REACHED)
    startGoalAttempt(user.workspace)
  }

  // Only these entries have a Delete button beside the goal. The tools must move or replace the others.
  for (const entry of subtractInterventions(script, solved)) {
    if (getPermission(reached, getInterventionName(entry)) === 'change') user.delete(entry)
  }

  const steps = subtractInterventions(solved, user.player.world().isManual ? [] : script)
  for (const step of steps.toSorted((a, b) => Number(b.do === 'set') - Number(a.do === 'set'))) {
    perform(user, step)
    // Manual delivery is loaded on demand.
    if (step.do === 'release') await vi.dynamicImportSettled()
  }
  expect(user.readStatus()).toContain(REACHED)
})

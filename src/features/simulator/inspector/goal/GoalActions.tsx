import { useId, useState } from 'react'
import { getPermission, mayAddFault } from '#core/checkers/learner-goal.ts'
import { microsToMs, msToMicros } from '#core/engine/protocol.ts'
import type { LearnerGoalSpec } from '#core/engine/scenario/schema.ts'
import { Button } from '#ui/components/Button.tsx'
import { NumberInput } from '#ui/components/ProtocolKnobs.tsx'
import { Select } from '#ui/components/Select.tsx'
import { getPanelActions } from '#ui/stage/input/actions/target-actions.ts'
import type { InterventionMenuAction } from '#ui/stage/input/actions/menu-action.ts'
import { LinkFaults, NodeFaults, PartitionForm, useNodeOptions } from '#ui/stage/menu/FaultsPanel.tsx'
import { openTraitorTab } from '#ui/state/actions/traitor.ts'
import { useUiStore } from '#ui/state/ui-store.ts'
import { usePlayer, usePlayerSelector } from '#ui/state/usePlayer.ts'
import { applyToMessage, isGoalAction, listMessageOptions } from './goal-actions.ts'

const LINK_FAULTS = ['cut', 'slowLink', 'lossy', 'bandwidth'] as const
/** With more kinds of fault than this, their forms would bury the goal. The Faults drawer has them all. */
const MAX_LISTED_KINDS = 3

/** The forms for the faults and requests that a goal allows. */
export function GoalActions({ goal }: { goal: LearnerGoalSpec }) {
  const hasManyFaults = goal.faultsMax !== 0 && (goal.faultKinds?.length ?? Infinity) > MAX_LISTED_KINDS
  const listed = hasManyFaults ? { ...goal, faultsMax: 0 } : goal

  const player = usePlayer()
  const nodes = useNodeOptions()
  const isOffered = (action: InterventionMenuAction) => isGoalAction(action, listed, player.run().plan)
  const actors = usePlayerSelector(() =>
    nodes.filter(({ id }) => getPanelActions({ kind: 'node', id }, player).some(isOffered)),
  )

  const messageFault = (['hold', 'drop'] as const).find((kind) => mayAddFault(goal, kind))
  const hasMessageForm = messageFault && !hasManyFaults
  const hasPartitionForm = mayAddFault(listed, 'partition') || getPermission(goal, 'partition') === 'alter'
  const hasLinkForm = !hasMessageForm && LINK_FAULTS.some((kind) => mayAddFault(listed, kind))

  const { ask = [], change = [] } = goal.may ?? {}
  const usesPlayhead = !hasMessageForm && (goal.faultsMax !== 0 || ask.length + change.length > 0)
  return (
    <div className="my-2 flex flex-col gap-2 [&_li_span:first-child]:font-semibold [&_li_span:first-child]:underline [&>section]:mb-0">
      {usesPlayhead && <PlayheadField />}
      {hasMessageForm && <MessageForm kind={messageFault} />}
      {actors.length > 0 && <NodeFaults title="Actions of a node" nodes={actors} isOffered={isOffered} isBlank />}
      {actors.length === 0 && ask.length > 0 && (
        <p className="text-14 text-muted">No node can do that at this time. Press Play, or enter another time.</p>
      )}
      {hasPartitionForm && <PartitionForm nodes={nodes} />}
      {hasLinkForm && <LinkFaults nodes={nodes} isOffered={isOffered} isBlank />}
      {hasManyFaults && (
        <Button variant="outline" onClick={() => useUiStore.getState().openDrawer('faults')}>
          Choose a fault…
        </Button>
      )}
      {hasManyFaults && messageFault && (
        <details>
          <summary className="cursor-pointer py-3 text-14">{MESSAGE_VERBS[messageFault]} a message</summary>
          <MessageForm kind={messageFault} />
        </details>
      )}
      {change.includes('send') && (
        <Button variant="outline" onClick={openTraitorTab}>
          Open the Traitor tab
        </Button>
      )}
    </div>
  )
}

function PlayheadField() {
  const player = usePlayer()
  const id = useId()
  const atMs = usePlayerSelector(() => Number(microsToMs(player.getState().at).toFixed(1)))
  const range = { min: 0, max: player.run().plan.scenario.endMs }
  return (
    <div className="flex items-center justify-between gap-3 text-14" onFocus={() => player.pause()}>
      <label htmlFor={id}>Time of your next action (ms)</label>
      <NumberInput id={id} knob={range} value={atMs} onChange={(ms) => player.seek(msToMicros(ms))} />
    </div>
  )
}

const MESSAGE_VERBS = { hold: 'Delay', drop: 'Drop' }
const NO_MESSAGE = { id: '', title: 'Choose…' }

/** Delays or drops a message that the learner picks from a list. It opens empty, so that it gives nothing away. */
function MessageForm({ kind }: { kind: keyof typeof MESSAGE_VERBS }) {
  const player = usePlayer()
  const { endMs } = player.run().plan.scenario
  const { options, isPartial } = usePlayerSelector(listMessageOptions)
  const [chosenId, setChosenId] = useState<string>()
  const [delay, setDelay] = useState('')
  if (options.length === 0) return null

  const chosen = options.find(({ id }) => id === chosenId)
  const fault = kind === 'hold' ? { do: kind, forMs: Math.min(Number(delay), endMs) } : { do: kind }
  return (
    <form
      className="flex flex-col gap-2 text-14"
      onSubmit={(event) => {
        event.preventDefault()
        if (chosen) applyToMessage(player, chosen, fault)
      }}
    >
      <Select
        label={isPartial ? 'Message (near the current time)' : 'Message'}
        options={chosen ? options : [NO_MESSAGE, ...options]}
        value={(chosen ?? NO_MESSAGE).id}
        onChange={setChosenId}
      />
      <div className="flex items-center gap-2">
        <Button type="submit" variant="outline" disabled={!chosen}>
          {MESSAGE_VERBS[kind]} this message
        </Button>
        {kind === 'hold' && (
          <>
            by
            <input
              aria-label="Delay (ms)"
              type="number"
              className="h-11 w-21 rounded-cell border-[1.5px] border-border bg-bg px-2 text-end font-mono"
              required
              min={0}
              step="any"
              value={delay}
              onChange={({ target }) => setDelay(target.value)}
            />
            ms
          </>
        )}
      </div>
    </form>
  )
}

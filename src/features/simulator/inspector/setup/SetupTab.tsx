import { useState, type ReactNode } from 'react'
import type { RunPlan } from '#core/engine/plan.ts'
import { isSchedulerMove } from '#core/engine/network/scheduler-moves.ts'
import { lazyComponent } from '#ui/components/lazy-component.tsx'
import { Button } from '#ui/components/Button.tsx'
import { openJsonEditor, useScenarioDrafts } from '#features/simulator/setup/drafts.ts'
import { usePlayer, usePlayerState, usePlayerSelector } from '#ui/state/usePlayer.ts'
import { LessonInfoSection } from '#features/course/lesson/LessonInfoSection.tsx'
import { Collapsible } from '#ui/components/Collapsible.tsx'
import type { Intervention } from '#core/engine/faults/interventions.ts'
import type { InterventionStatus } from '#core/engine/world.ts'
import { describeIntervention } from '#view-model/scene/text/intervention-labels.ts'
import { humanizeIdsAndTimes } from '#view-model/scene/text/event-sentences.ts'
import { countWithNoun } from '#lib/format-text.ts'
import { Icon } from '#ui/components/Icon.tsx'
import { toUniqueKeys } from '#ui/components/react-keys.ts'
import { tryEdit, warnIfEditInvalidatesLesson } from '#ui/state/actions/interventions.ts'
import { NumberInput } from '#ui/components/ProtocolKnobs.tsx'
import { SettingsPanel } from './SettingsPanel.tsx'

const PausePointsPanel = lazyComponent(
  () => import('#features/teach/presentation/PausePointsPanel.tsx'),
  'PausePointsPanel',
)
const ClusterSection = lazyComponent(() => import('#features/simulator/setup/ClusterSection.tsx'), 'ClusterSection')
const NetworkSection = lazyComponent(() => import('#features/simulator/setup/NetworkSection.tsx'), 'NetworkSection')
const WorkloadSection = lazyComponent(() => import('#features/simulator/setup/WorkloadSection.tsx'), 'WorkloadSection')
const SimulationSection = lazyComponent(
  () => import('#features/simulator/setup/SimulationSection.tsx'),
  'SimulationSection',
)
const ScenarioDraftList = lazyComponent(
  () => import('#features/simulator/setup/ScenarioDraftList.tsx'),
  'ScenarioDraftList',
)

const sections = [
  ['faults', 'Faults and actions', <ScriptPanel key="faults" />],
  ['settings', 'Settings', <SettingsPanel key="settings" part="settings" />],
  ['cluster', 'Cluster', <ClusterSection key="cluster" />],
  ['network', 'Network', <NetworkSection key="network" />],
  ['requests', 'Requests', <WorkloadSection key="requests" />],
  ['rules', 'Safety rules', <SettingsPanel key="rules" part="rules" />],
  ['simulation', 'Seed, speed and length', <SimulationSection key="simulation" />],
  ['stops', 'Pause points and questions', <PausePointsPanel key="stops" />],
  ['lesson', 'Explanation and sources', <LessonInfoSection key="lesson" />],
] as const

/** The inspector tab in which every part of a run can be changed. A section's code loads when it is opened. */
export function SetupTab() {
  const draftCount = useScenarioDrafts(({ drafts }) => drafts.length)
  return (
    <>
      <div className="-mx-3 mb-1 flex flex-wrap justify-between text-14">
        <UndoRedo />
        <Button onClick={() => openJsonEditor()}>Edit as JSON</Button>
      </div>
      {draftCount > 0 && (
        <Collapsible id="drafts" title={`Drafts (${draftCount})`}>
          <ScenarioDraftList />
        </Collapsible>
      )}
      {sections.map(([id, title, content]) => (
        <Collapsible key={id} id={id} title={title}>
          {content}
        </Collapsible>
      ))}
    </>
  )
}

/** Lists the run's scripted faults and requests, with controls to move and delete them. */
function ScriptPanel() {
  const player = usePlayer()
  usePlayerState()
  const run = player.run()
  const { plan } = run
  const statuses = usePlayerSelector(() => player.world().script)
  const keys = toUniqueKeys(plan.script.map((intervention) => JSON.stringify(intervention)))
  const edit = (script: readonly Intervention[]) =>
    tryEdit(() => player.editScript(script)) && warnIfEditInvalidatesLesson(player, run)
  const renderRow = (index: number) => {
    const intervention = plan.script[index] as Intervention
    return (
      <InterventionRow
        key={keys[index]}
        intervention={intervention}
        description={describeIntervention(intervention, plan)}
        status={statuses[index]}
        onMove={(atMs) => edit(plan.script.with(index, { ...intervention, atMs }))}
        onDelete={() => edit(plan.script.toSpliced(index, 1))}
      />
    )
  }
  return (
    <>
      {plan.script.length === 0 && (
        <p className="text-14 text-muted">
          No faults yet. When you drop a message, cut a link or crash a server, the fault is listed here.
        </p>
      )}
      <ol>
        {groupConsecutiveMoves(plan).map((indexes) =>
          indexes.length < MIN_FOLDED_MOVES ? (
            indexes.map(renderRow)
          ) : (
            <FoldedMoves key={keys[indexes[0] ?? 0]} count={indexes.length} renderRows={() => indexes.map(renderRow)} />
          ),
        )}
      </ol>
      {plan.script.length > 1 && (
        <Button variant="link" className="-ms-1 text-14" onClick={() => edit([])}>
          Remove all faults and actions
        </Button>
      )}
    </>
  )
}

const MIN_FOLDED_MOVES = 4

/** Splits the script's indexes into groups: consecutive moves of manual delivery, and single other entries. */
function groupConsecutiveMoves(plan: RunPlan): readonly (readonly number[])[] {
  const groups: number[][] = []
  for (const [index, entry] of plan.script.entries()) {
    if (isSchedulerMove(plan, entry) && isSchedulerMove(plan, plan.script[index - 1])) groups.at(-1)?.push(index)
    else groups.push([index])
  }
  return groups
}

function FoldedMoves({ count, renderRows }: { count: number; renderRows: () => ReactNode }) {
  const [isOpen, setOpen] = useState(false)
  return (
    <li className="border-b border-line">
      <details onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
        <summary className="cursor-pointer py-3 text-14">
          {`${countWithNoun(count, 'move')} in manual delivery`}
        </summary>
        <ol>{isOpen && renderRows()}</ol>
      </details>
    </li>
  )
}

interface InterventionRowProps {
  readonly intervention: Intervention
  readonly description: string
  readonly status: InterventionStatus | undefined
  readonly onMove: (atMs: number) => void
  readonly onDelete: () => void
}

function InterventionRow({ intervention, description, status, onMove, onDelete }: InterventionRowProps) {
  const player = usePlayer()
  return (
    <li className="grid grid-cols-[auto_1fr_auto] items-center gap-x-3 border-b border-line py-1">
      <span className="flex items-center gap-1 text-13 text-muted">
        <NumberInput
          label={`Time of “${description}” (ms)`}
          knob={{ min: 0, max: Number.MAX_SAFE_INTEGER }}
          value={intervention.atMs}
          // Round to whole microseconds.
          onChange={(atMs) => onMove(Math.round(atMs * 1000) / 1000)}
        />
        ms
      </span>
      <div className="min-w-0 py-1">
        <p className="text-14">{description}</p>
        <p className={`text-13 ${status?.state === 'skipped' ? 'font-semibold' : 'text-muted'}`}>
          {describeStatus(status, (text) => humanizeIdsAndTimes(text, player.run().plan))}
        </p>
      </div>
      <Button aria-label={`Delete “${description}”`} className="text-muted" onClick={onDelete}>
        <Icon name="trash" size={18} />
      </Button>
    </li>
  )
}

function describeStatus(status: InterventionStatus | undefined, formatReason: (text: string) => string): string {
  switch (status?.state) {
    case 'applied':
      return 'applied'
    case 'armed':
      return 'waiting for a matching message'
    case 'skipped':
      return `not applied: ${formatReason(status.reason)}`
    default:
      return 'scheduled'
  }
}

function UndoRedo() {
  const player = usePlayer()
  const { canUndo, canRedo } = usePlayerState()
  return (
    <div className="flex">
      <Button disabled={!canUndo} onClick={() => player.undo()}>
        <Icon name="undo" size={18} /> Undo
      </Button>
      <Button disabled={!canRedo} onClick={() => player.redo()}>
        <Icon name="redo" size={18} /> Redo
      </Button>
    </div>
  )
}

import { lazyComponent } from '../../../ui/components/lazy-component.tsx'
import { Button } from '../../../ui/components/Button.tsx'
import { useUi } from '../../../ui/state/ui-store.ts'
import { useWorkspace, usePlayer, usePlayerState, usePlayerSelector } from '../../../ui/state/usePlayer.ts'
import type { Workspace } from '../../../ui/state/workspace.ts'
import { About } from '../../lesson/About.tsx'
import { Collapsible } from '../../../ui/components/Collapsible.tsx'
import { strings } from './strings.ts'
import type { Intervention } from '../../../core/engine/interventions.ts'
import type { InterventionStatus } from '../../../core/engine/world.ts'
import { describeIntervention } from '../../../view-model/scene/intervention-labels.ts'
import { humanizeText } from '../../../view-model/scene/narrate.ts'
import { translate } from '../../../lib/i18n.ts'
import { Icon } from '../../../ui/components/Icon.tsx'
import { toUniqueKeys } from '../../../ui/components/react-keys.ts'
import { Section } from '../../../ui/components/Section.tsx'
import { tryScenarioEdit, warnOfOutdatedStops } from '../../../ui/state/intervene.ts'
import { NumberInput } from '../../../ui/components/knobs/ProtocolKnobs.tsx'
import { KnobsPanel } from '../settings/KnobsPanel.tsx'

const DemoPanel = lazyComponent(() => import('../../presentation/DemoPanel.tsx'), 'DemoPanel')

/** What makes the run what it is: its script, its settings, its safety rules, where it stops; and the lesson around it. */
export function Script() {
  const work = useWorkspace()
  return (
    <>
      <ScriptPanel />
      <Collapsible id="stops" title={strings.stops()}>
        <DemoPanel />
      </Collapsible>
      <KnobsPanel />
      <Collapsible id="lesson" title={strings.lesson()}>
        <About />
      </Collapsible>
      <Collapsible id="yourOwn" title={strings.yourOwn()}>
        <p className="mb-2 text-14 text-muted">{strings.whatChanging()}</p>
        <Button variant="outline" className="text-14" onClick={() => void changeScenario(work)}>
          {strings.changeScenario()}
        </Button>
      </Collapsible>
    </>
  )
}

/** What is shown, to be rebuilt; the run stays as it is. */
async function changeScenario({ player, isPreset }: Workspace): Promise<void> {
  const { runs, shown } = player.getState()
  const { beginWith } = await import('../../scenario-editor/begin.ts')
  await beginWith(player.run(), runs[shown]?.source?.isPreset ?? isPreset)
  useUi.getState().openDrawer('build')
}

/** Everything that was or will be done to this run, in words: to be moved in time, taken away, taken back. */
function ScriptPanel() {
  const player = usePlayer()
  usePlayerState()
  const run = player.run()
  const { plan } = run
  const states = usePlayerSelector(() => player.world().script)
  const keys = toUniqueKeys(plan.script.map((line) => JSON.stringify(line)))
  const edit = (lines: readonly Intervention[]) =>
    tryScenarioEdit(() => player.editScript(lines)) && warnOfOutdatedStops(player, run)
  return (
    <Section title={strings.script()}>
      <div className="mb-2">
        <UndoRedo />
      </div>
      {plan.script.length === 0 && <p className="text-14 text-muted">{strings.nothingYet()}</p>}
      <ol>
        {plan.script.map((line, index) => (
          <Line
            key={keys[index]}
            line={line}
            words={describeIntervention(line, plan)}
            state={states[index]}
            onMove={(atMs) => edit(plan.script.with(index, { ...line, atMs }))}
            onDelete={() => edit(plan.script.toSpliced(index, 1))}
          />
        ))}
      </ol>
    </Section>
  )
}

interface LineProps {
  readonly line: Intervention
  readonly words: string
  readonly state: InterventionStatus | undefined
  readonly onMove: (atMs: number) => void
  readonly onDelete: () => void
}

function Line({ line, words, state, onMove, onDelete }: LineProps) {
  const player = usePlayer()
  return (
    <li className="grid grid-cols-[auto_1fr_auto] items-center gap-x-3 border-b border-line py-1">
      <span className="flex items-center gap-1 text-13 text-muted">
        <NumberInput
          label={strings.timeOf({ act: words })}
          knob={{ min: 0, max: Number.MAX_SAFE_INTEGER }}
          value={line.atMs}
          // To the microsecond.
          onChange={(atMs) => onMove(Math.round(atMs * 1000) / 1000)}
        />
        {strings.ms()}
      </span>
      <div className="min-w-0 py-1">
        <p className="text-14">{words}</p>
        <p className={`text-13 ${state?.state === 'unfit' ? 'font-semibold text-lost' : 'text-muted'}`}>
          {stateText(state, (text) => translate(humanizeText(text, player.run().plan)))}
        </p>
      </div>
      <Button aria-label={strings.delete({ act: words })} className="text-muted" onClick={onDelete}>
        <Icon name="trash" size={18} />
      </Button>
    </li>
  )
}

function stateText(state: InterventionStatus | undefined, named: (text: string) => string): string {
  switch (state?.state) {
    case 'applied':
      return strings.done()
    case 'armed':
      return strings.armed()
    case 'unfit':
      return strings.unfit({ reason: named(state.reason) })
    default:
      return strings.notYet()
  }
}

function UndoRedo() {
  const player = usePlayer()
  const { canUndo, canRedo } = usePlayerState()
  return (
    <div className="flex gap-1">
      <Button disabled={!canUndo} onClick={() => player.undo()}>
        <Icon name="undo" size={18} /> {strings.undo()}
      </Button>
      <Button disabled={!canRedo} onClick={() => player.redo()}>
        <Icon name="redo" size={18} /> {strings.redo()}
      </Button>
    </div>
  )
}

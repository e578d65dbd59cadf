import { useId, type ReactNode } from 'react'
import { getNodeName } from '../../../view-model/scene/display-names.ts'
import type { StepFilter } from '../../../runtime/player/stepping.ts'
import { Button } from '../../components/Button.tsx'
import { Icon } from '../../components/Icon.tsx'
import { useReturnFocus } from '../../hooks/useReturnFocus.ts'
import { useUi } from '../../state/ui-store.ts'
import { usePlayer, usePlayerState } from '../../state/usePlayer.ts'
import { loopHere, loopText } from './loop.ts'
import { runUntil, type Goal } from './runUntil.ts'
import { strings } from './strings.ts'

/** Whoever has just pressed it keeps the focus. */
const mayBeOff = 'text-14 aria-disabled:opacity-50'

const goals: readonly Goal[] = ['broken', 'leader', 'quiet']

/** How far a step goes, where to run to, and what to play again and again. */
export function TimePanel() {
  const player = usePlayer()
  const { canUndo, canRedo } = usePlayerState()
  useReturnFocus()
  return (
    <div className="flex flex-col gap-4">
      <Group title={strings.stepBy()}>
        <Step stride="event" name={strings.event()} />
        <Step stride="significant" name={strings.significant()} />
        <Step stride="message" name={strings.message()} />
        <StepOfNode />
      </Group>
      <Group title={strings.runUntil()}>
        <div className="flex flex-wrap gap-2">
          {goals.map((goal) => (
            <Button key={goal} variant="outline" className="px-3 text-14" onClick={() => runUntil(player, goal)}>
              {strings[goal]()}
            </Button>
          ))}
        </div>
      </Group>
      <LoopGroup />
      <div className="flex gap-1 border-t border-line pt-2">
        <Button className={mayBeOff} aria-disabled={!canUndo} onClick={() => player.undo()}>
          <Icon name="undo" size={18} /> {strings.undo()}
        </Button>
        <Button className={mayBeOff} aria-disabled={!canRedo} onClick={() => player.redo()}>
          <Icon name="redo" size={18} /> {strings.redo()}
        </Button>
      </div>
    </div>
  )
}

function Group({ title, beside, children }: { title: string; beside?: ReactNode; children: ReactNode }) {
  const id = useId()
  return (
    <fieldset aria-labelledby={id} className="min-w-0">
      <p className="mb-1 flex justify-between gap-2 text-14 text-muted">
        <span id={id} className="font-semibold">
          {title}
        </span>
        {beside}
      </p>
      {children}
    </fieldset>
  )
}

/** Without a stride there is nothing to go to. */
function Step({ stride, name }: { stride?: StepFilter; name: string }) {
  const player = usePlayer()
  const go = (by: 1 | -1) => () => stride !== undefined && player.step(by, stride)
  const isOff = stride === undefined
  return (
    <div className="flex items-center gap-1">
      <span className={`min-w-0 flex-1 text-14 ${isOff ? 'text-muted' : ''}`}>{name}</span>
      <Button aria-label={strings.previous({ stride: name })} disabled={isOff} onClick={go(-1)}>
        <Icon name="back" size={18} />
      </Button>
      <Button aria-label={strings.next({ stride: name })} disabled={isOff} onClick={go(1)}>
        <Icon name="forward" size={18} />
      </Button>
    </div>
  )
}

function StepOfNode() {
  const { plan } = usePlayer().run()
  const selection = useUi((ui) => ui.selection)
  if (selection?.kind !== 'node') return <Step name={strings.eventOfNode()} />
  const { id: node } = selection
  return <Step stride={{ node }} name={strings.eventOf({ node: getNodeName(plan, node) })} />
}

function LoopGroup() {
  const player = usePlayer()
  const { loop } = usePlayerState()
  return (
    <Group title={strings.loop()} beside={<output className="font-mono tabular-nums">{loopText(player)}</output>}>
      <div className="flex flex-wrap gap-2">
        <Button variant="outline" className="px-3 text-14" onClick={() => loopHere(player, 'from')}>
          {strings.fromHere()}
        </Button>
        <Button variant="outline" className="px-3 text-14" onClick={() => loopHere(player, 'to')}>
          {strings.toHere()}
        </Button>
        <Button className={mayBeOff} aria-disabled={!loop} onClick={() => player.loop(null)}>
          {strings.clear()}
        </Button>
      </div>
    </Group>
  )
}

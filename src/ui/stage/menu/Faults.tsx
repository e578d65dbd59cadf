import { useState } from 'react'
import { getNodeName } from '../../../view-model/scene/display-names.ts'
import { intervene } from '../../state/intervene.ts'
import { Button } from '../../components/Button.tsx'
import { DrawerPanel } from '../../components/DrawerPanel.tsx'
import { Section } from '../../components/Section.tsx'
import { CheckboxGroup } from '../../components/CheckboxGroup.tsx'
import { ActionForm } from './ActionForm.tsx'
import { actionsFor } from '../input/actions.ts'
import type { StageTarget } from '../../state/stage-target.ts'
import { fill, type Action, type Answers } from '../input/actions/action.ts'
import { useUi } from '../../state/ui-store.ts'
import { usePlayer, usePlayerSelector } from '../../state/usePlayer.ts'
import type { UntimedIntervention } from '../../../runtime/player/player.ts'
import { strings } from './strings.ts'

/** Every fault without aiming at anything. */
export function Faults() {
  const openDrawer = useUi((ui) => ui.openDrawer)
  const player = usePlayer()
  const { plan } = player.run()
  const nodes = usePlayerSelector(() =>
    player.world().nodes.map(({ state: now, client }) => ({ id: now.id, name: getNodeName(plan, now.id), client })),
  )
  return (
    <DrawerPanel title={strings.faults()} onClose={() => openDrawer(null)}>
      <Partition nodes={nodes} />
      <NodeFaults nodes={nodes} />
      <LinkFaults nodes={nodes} />
    </DrawerPanel>
  )
}

interface Named {
  readonly id: string
  readonly name: string
  readonly client: boolean
}

function usePlay(): (line: UntimedIntervention) => void {
  const player = usePlayer()
  return (line) => intervene(player, line)
}

function Partition({ nodes }: { nodes: readonly Named[] }) {
  const play = usePlay()
  const [sideA, setSideA] = useState<readonly string[]>([])
  const sideB = nodes.map(({ id }) => id).filter((id) => !sideA.includes(id))
  return (
    <Section title={strings.partition()}>
      <form
        onSubmit={(event) => {
          event.preventDefault()
          play({ do: 'partition', sides: [[...sideA], sideB] })
        }}
      >
        <CheckboxGroup
          label={strings.sideA()}
          isLabelHidden
          options={nodes.map(({ id, name }) => ({ value: id, label: name }))}
          selected={sideA}
          onChange={setSideA}
        />
        <div className="mt-2 flex flex-wrap gap-2">
          <Button type="submit" variant="filled" disabled={sideA.length === 0 || sideB.length === 0}>
            {strings.apply()}
          </Button>
          <Button variant="outline" onClick={() => play({ do: 'heal' })}>
            {strings.heal()}
          </Button>
        </div>
        <Button variant="link" className="mt-1 text-14" onClick={() => play({ do: 'heal', all: true })}>
          {strings.healAll()}
        </Button>
      </form>
    </Section>
  )
}

const box = 'h-11 rounded-cell border-[1.5px] border-border bg-bg px-3'

function NodeFaults({ nodes }: { nodes: readonly Named[] }) {
  const [id, setId] = useState(nodes[0]?.id ?? '')
  return (
    <Section title={strings.oneNode()}>
      <NodeChoice label={strings.node()} nodes={nodes} value={id} onChange={setId} />
      <ActionList key={id} target={{ kind: 'node', id }} />
    </Section>
  )
}

function LinkFaults({ nodes }: { nodes: readonly Named[] }) {
  const [from, setFrom] = useState(nodes[0]?.id ?? '')
  const [to, setTo] = useState(nodes[1]?.id ?? '')
  return (
    <Section title={strings.oneLink()}>
      <div dir="ltr" className="flex items-center gap-3 rtl:justify-end">
        <NodeChoice label={strings.from()} nodes={nodes} value={from} onChange={setFrom} />
        <span aria-hidden="true">→</span>
        <NodeChoice label={strings.to()} nodes={nodes} value={to} onChange={setTo} />
      </div>
      {from === to ? (
        <p className="mt-2 text-14 text-muted">{strings.twoEnds()}</p>
      ) : (
        <ActionList key={`${from}/${to}`} target={{ kind: 'link', from, to }} />
      )}
    </Section>
  )
}

interface NodeChoiceProps {
  readonly label: string
  readonly nodes: readonly Named[]
  readonly value: string
  readonly onChange: (id: string) => void
}

function NodeChoice({ label, nodes, value, onChange }: NodeChoiceProps) {
  return (
    <select aria-label={label} className={box} value={value} onChange={(event) => onChange(event.target.value)}>
      {nodes.map(({ id, name }) => (
        <option key={id} value={id}>
          {name}
        </option>
      ))}
    </select>
  )
}

/** What the menu on the stage offers, as a list. */
function ActionList({ target }: { target: StageTarget }) {
  const player = usePlayer()
  const play = usePlay()
  const [asked, setAsked] = useState<Action | null>(null)
  const actions = usePlayerSelector(() => actionsFor(target, player.world(), player.run().plan))
  const carryOut = (action: Action, answers: Answers) => {
    setAsked(null)
    play(fill(action, answers))
  }
  if (asked?.form) {
    return (
      <div className="mt-3 -ms-4">
        <ActionForm
          title={asked.label}
          fields={asked.form}
          onCancel={() => setAsked(null)}
          onDone={(answers) => carryOut(asked, answers)}
        />
      </div>
    )
  }
  return (
    <ul className="mt-2">
      {actions.map((action) => (
        <li key={action.id} className="border-b border-line">
          <button
            type="button"
            onClick={() => (action.form ? setAsked(action) : carryOut(action, {}))}
            className={`flex min-h-11 w-full items-center justify-between gap-4 text-start text-14 hover:bg-panel ${action.danger ? 'text-lost' : ''}`}
          >
            <span>{action.label}</span>
            <span className="text-end text-13 text-muted">{action.hint}</span>
          </button>
        </li>
      ))}
    </ul>
  )
}

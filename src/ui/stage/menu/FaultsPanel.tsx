import { useRef, useState, type ReactNode } from 'react'
import { flushSync } from 'react-dom'
import { getNodeName } from '#view-model/scene/text/format.ts'
import { applyUserInterventions } from '#ui/state/actions/interventions.ts'
import { Button } from '#ui/components/Button.tsx'
import { SideDrawer } from '#ui/components/SideDrawer.tsx'
import { TitledSection } from '#ui/components/TitledSection.tsx'
import { CheckboxGroup } from '#ui/components/CheckboxGroup.tsx'
import { MenuActionForm } from './MenuActionForm.tsx'
import { getPanelActions } from '../input/actions/target-actions.ts'
import type { StageClickTarget } from '#ui/state/stage-targets.ts'
import {
  buildInterventionFromForm,
  type InterventionMenuAction,
  type FormValues,
} from '../input/actions/menu-action.ts'
import { useUiStore } from '#ui/state/ui-store.ts'
import { usePlayer, usePlayerSelector } from '#ui/state/usePlayer.ts'

/** A drawer that offers partitions, node faults and link faults as forms, without pointing at the stage. */
export function FaultsPanel() {
  const openDrawer = useUiStore((ui) => ui.openDrawer)
  const player = usePlayer()
  const nodes = useNodeOptions()
  return (
    <SideDrawer title="Faults" onClose={() => openDrawer(null)}>
      <PartitionForm nodes={nodes}>
        <Button variant="outline" onClick={() => applyUserInterventions(player, { do: 'heal' })}>
          Heal the network
        </Button>
        <Button
          variant="link"
          className="text-14"
          onClick={() => applyUserInterventions(player, { do: 'heal', all: true })}
        >
          Heal everything and restart all nodes
        </Button>
      </PartitionForm>
      <NodeFaults title="Node faults" nodes={nodes} />
      <LinkFaults nodes={nodes} />
    </SideDrawer>
  )
}

interface NodeOption {
  readonly id: string
  readonly name: string
  readonly client: boolean
}

export function useNodeOptions(): readonly NodeOption[] {
  const player = usePlayer()
  const { plan } = player.run()
  return usePlayerSelector(() =>
    player.world().nodes.map(({ state, client }) => ({ id: state.id, name: getNodeName(plan, state.id), client })),
  )
}

export function PartitionForm({ nodes, children }: { nodes: readonly NodeOption[]; children?: ReactNode }) {
  const player = usePlayer()
  const [sideA, setSideA] = useState<readonly string[]>([])
  const sideB = nodes.map(({ id }) => id).filter((id) => !sideA.includes(id))
  return (
    <TitledSection title="Partition: select the nodes on side 1">
      <form
        onSubmit={(event) => {
          event.preventDefault()
          applyUserInterventions(player, { do: 'partition', sides: [[...sideA], sideB] })
        }}
      >
        <CheckboxGroup
          label="Side 1"
          isLabelHidden
          options={nodes.map(({ id, name }) => ({ value: id, label: name }))}
          selected={sideA}
          onChange={setSideA}
        />
        <div className="mt-2 flex flex-wrap gap-2">
          <Button type="submit" variant="filled" disabled={sideA.length === 0 || sideB.length === 0}>
            Apply
          </Button>
          {children}
        </div>
      </form>
    </TitledSection>
  )
}

const selectClass = 'h-11 rounded-cell border-[1.5px] border-border bg-bg px-3'

interface FaultsProps {
  readonly nodes: readonly NodeOption[]
  /** Selects the actions to list. By default, all are listed. */
  readonly isOffered?: ((action: InterventionMenuAction) => boolean) | undefined
  /** Suggests neither a target nor the size of a fault, because finding them is the user's task. */
  readonly isBlank?: boolean | undefined
}

export function NodeFaults({ title, nodes, isOffered, isBlank }: FaultsProps & { title: string }) {
  const [chosenId, setId] = useState<string>()
  const suggested = isBlank && nodes.length > 1 ? undefined : nodes[0]
  const id = (nodes.find((node) => node.id === chosenId) ?? suggested)?.id ?? ''
  return (
    <TitledSection title={title}>
      <NodeSelect label="Node" nodes={nodes} value={id} onChange={setId} />
      {id && <ActionList key={id} target={{ kind: 'node', id }} {...{ isOffered, isBlank }} />}
    </TitledSection>
  )
}

export function LinkFaults({ nodes, isOffered, isBlank }: FaultsProps) {
  const suggested = isBlank ? [] : nodes
  const [from, setFrom] = useState(suggested[0]?.id ?? '')
  const [to, setTo] = useState(suggested[1]?.id ?? '')
  return (
    <TitledSection title="Link faults">
      <div className="flex items-center gap-3">
        <NodeSelect label="From" nodes={nodes} value={from} onChange={setFrom} />
        <span aria-hidden="true">→</span>
        <NodeSelect label="To" nodes={nodes} value={to} onChange={setTo} />
      </div>
      {!from || !to || from === to ? (
        <p className="mt-2 text-14 text-muted">Select two different nodes.</p>
      ) : (
        <ActionList key={`${from}/${to}`} target={{ kind: 'link', from, to }} {...{ isOffered, isBlank }} />
      )}
    </TitledSection>
  )
}

interface NodeSelectProps {
  readonly label: string
  readonly nodes: readonly NodeOption[]
  readonly value: string
  readonly onChange: (id: string) => void
}

function NodeSelect({ label, nodes, value, onChange }: NodeSelectProps) {
  return (
    <select aria-label={label} className={selectClass} value={value} onChange={(event) => onChange(event.target.value)}>
      {!value && <option value="">Choose…</option>}
      {nodes.map(({ id, name }) => (
        <option key={id} value={id}>
          {name}
        </option>
      ))}
    </select>
  )
}

function ActionList({ target, isOffered, isBlank }: { target: StageClickTarget } & Omit<FaultsProps, 'nodes'>) {
  const player = usePlayer()
  const [formAction, setFormAction] = useState<InterventionMenuAction | null>(null)
  const actions = usePlayerSelector(() =>
    getPanelActions(target, player).filter((action) => isOffered?.(action) ?? true),
  )

  // The form and the list replace each other, so the focus must follow.
  const box = useRef<HTMLDivElement>(null)
  const showForm = (action: InterventionMenuAction | null) => {
    flushSync(() => setFormAction(action))
    const controls = [...(box.current?.querySelectorAll<HTMLElement>('input, select, button') ?? [])]
    const opener = controls.find(({ dataset }) => formAction && dataset['action'] === formAction.id)
    const next = opener ?? controls[0]
    next?.focus()
  }
  const perform = (action: InterventionMenuAction, values: FormValues) => {
    if (formAction) showForm(null)
    applyUserInterventions(player, buildInterventionFromForm(action, values))
  }

  if (formAction?.form) {
    const size = isBlank && formAction.intervention.do !== 'op' && formAction.form.find(({ kind }) => kind === 'number')
    return (
      <div ref={box} className="mt-3 -ms-4">
        <MenuActionForm
          title={formAction.label}
          fields={formAction.form}
          initial={size ? { [size.name]: '' } : undefined}
          onCancel={() => showForm(null)}
          onSubmit={(values) => perform(formAction, values)}
        />
      </div>
    )
  }
  return (
    <div ref={box} className="mt-2">
      <ul>
        {actions.map((action) => (
          <li key={action.id} className="border-b border-line">
            <button
              type="button"
              data-action={action.id}
              onClick={() => (action.form ? showForm(action) : perform(action, {}))}
              className={`flex min-h-11 w-full items-center justify-between gap-4 text-start text-14 hover:bg-panel ${action.danger ? 'text-lost' : ''}`}
            >
              <span>{action.label}</span>
              <span className="text-end text-13 text-muted">{action.hint}</span>
            </button>
          </li>
        ))}
      </ul>
    </div>
  )
}

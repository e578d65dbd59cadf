import { getNodeName } from '#view-model/scene/text/format.ts'
import { getPanelActions } from '#ui/stage/input/actions/target-actions.ts'
import { applyUserInterventions } from '#ui/state/actions/interventions.ts'
import { Button } from '#ui/components/Button.tsx'
import { Icon } from '#ui/components/Icon.tsx'
import { TitledSection } from '#ui/components/TitledSection.tsx'
import { useUiStore } from '#ui/state/ui-store.ts'
import { useIsRecordingShown, usePlayer, usePlayerSelector } from '#ui/state/usePlayer.ts'
import { Collapsible } from '#ui/components/Collapsible.tsx'
import { getNodeBeliefs } from './beliefs.ts'
import {
  getNodeSummary,
  type InspectorNodeSummary,
  describeNodeCollections,
  type NodeStateFieldRow,
} from './summary.ts'
import { NodeStatechart, NodeTimersView } from '#features/simulator/statechart/NodeStatechart.tsx'
import { buildNodeModels } from '#view-model/scene/nodes/node-model.ts'
import { planHasClients } from '#core/engine/protocol/applicable-settings.ts'
import type { InterventionMenuAction } from '#ui/stage/input/actions/menu-action.ts'
import { lazyComponent } from '#ui/components/lazy-component.tsx'
import { formatNodeStatus } from '#view-model/scene/nodes/node-look.ts'

const StderrView = lazyComponent<'StderrView', { node: string }>(
  () => import('#features/algorithms/recordings/StderrView.tsx'),
  'StderrView',
)

export function NodeTab() {
  const isRecording = useIsRecordingShown()
  const player = usePlayer()
  const select = useUiStore((ui) => ui.select)
  const selected = useUiStore(({ selection }) => (selection?.kind === 'node' ? selection.id : undefined))
  const { nodes, summary } = usePlayerSelector(() => ({
    nodes: player.world().nodes.map(({ state }) => ({ id: state.id, name: getNodeName(player.run().plan, state.id) })),
    summary: selected === undefined ? undefined : getNodeSummary(player, selected),
  }))
  return (
    <>
      <fieldset className="-mx-1 mb-2 flex flex-wrap gap-1">
        <legend className="sr-only">Select a node</legend>
        {nodes.map(({ id, name }) => (
          <Button
            key={id}
            translate="no"
            className="px-2 text-14 aria-pressed:bg-ink aria-pressed:text-bg"
            aria-pressed={id === selected}
            onClick={() => select(id === selected ? null : { kind: 'node', id })}
          >
            {name}
          </Button>
        ))}
      </fieldset>
      {summary ? (
        <>
          <NodeHeading summary={summary} hasClock={!isRecording} />
          {isRecording ? <StderrView node={summary.id} /> : <SimulatedNode summary={summary} />}
        </>
      ) : (
        <p className="mb-6 text-muted">
          {isRecording ? 'Select a node to see its log and its messages.' : 'Select a node here or in the graph.'}
        </p>
      )}
      <Collapsible id="everyNode" title="Summary of all nodes">
        <NodeList hasDetails={!isRecording} />
      </Collapsible>
    </>
  )
}

function NodeHeading({ summary, hasClock }: { summary: InspectorNodeSummary; hasClock: boolean }) {
  const { name, label, up, clock, faults } = summary
  const status = formatNodeStatus(up)
  const state = up === 'paused' ? `${status}, ${label}` : status || label
  return (
    <div className="mb-2">
      <h2 className="text-20 font-bold">
        <span translate="no">{name}</span> <span className="text-16 text-muted">{state}</span>
      </h2>
      <p className="text-14 text-muted">{[...(hasClock ? [`Local clock: ${clock}`] : []), ...faults].join(' · ')}</p>
    </div>
  )
}

function SimulatedNode({ summary: { id, name, rows, isProgram } }: { summary: InspectorNodeSummary }) {
  const beliefs = usePlayerSelector((player) => getNodeBeliefs(player, id))
  return (
    <>
      <div className="mb-3 grid gap-2 text-14 empty:hidden">
        <ActionButtons node={id} isShown={({ isNodeOperation }) => isNodeOperation === true} />
      </div>
      {isProgram ? (
        <TitledSection title="State">
          {rows.length > 0 ? (
            <StateTable rows={rows} valueHeading="value" />
          ) : (
            <p className="text-muted">This node has no state in memory or on disk.</p>
          )}
          <NodeTimersView node={id} />
        </TitledSection>
      ) : (
        <section aria-label="Statechart" className="mb-6">
          <NodeStatechart node={id} />
        </section>
      )}
      {beliefs.length > 0 && (
        <TitledSection title="Local view vs. actual state">
          <ul>
            {beliefs.map(({ belief, truth, isWrong }) => (
              <li
                key={belief}
                className={`flex items-baseline justify-between gap-4 border-t border-line py-2.5 ${isWrong ? '-mx-3 rounded-card border-transparent bg-bg px-3' : ''}`}
              >
                <span className="font-semibold">{belief}</span>
                <span className={`text-end ${isWrong ? 'font-bold' : 'text-muted'}`}>{truth}</span>
              </li>
            ))}
          </ul>
        </TitledSection>
      )}
      <FaultButtons node={id} name={name} />
      {rows.length > 0 && !isProgram && (
        <Collapsible id="memory" title="State">
          <StateTable rows={rows} valueHeading="in memory" />
        </Collapsible>
      )}
    </>
  )
}

/** The actions that get their own button. The rest are in the node's menu. */
const COMMON_ACTIONS = new Set(['crash', 'crashWhileSending', 'restart', 'pause', 'resume', 'skew'])

function ActionButtons({ node, isShown }: { node: string; isShown: (action: InterventionMenuAction) => boolean }) {
  const player = usePlayer()
  const openMenu = useUiStore((ui) => ui.openMenu)
  const target = { kind: 'node', id: node } as const
  const actions = usePlayerSelector(() => getPanelActions(target, player).filter(isShown))
  return actions.map(({ id, label, intervention, form }) => (
    <Button
      key={id}
      variant="outline"
      className="bg-bg"
      onClick={({ currentTarget }) => {
        const { left, bottom } = currentTarget.getBoundingClientRect()
        if (form) openMenu(target, { x: left, y: bottom }, id)
        else applyUserInterventions(player, intervention)
      }}
    >
      {label}
    </Button>
  ))
}

function FaultButtons({ node, name }: { node: string; name: string }) {
  const openMenu = useUiStore((ui) => ui.openMenu)
  const target = { kind: 'node', id: node } as const
  const partitionAction = planHasClients(usePlayer().run().plan) ? 'cutOff' : 'isolate'
  return (
    <TitledSection title="Inject a fault">
      <div className="grid grid-cols-2 gap-2">
        <ActionButtons node={node} isShown={({ id }) => COMMON_ACTIONS.has(id) || id === partitionAction} />
        <Button
          variant="outline"
          className="bg-bg"
          aria-label={`Actions for ${name}`}
          aria-haspopup="menu"
          onClick={({ currentTarget }) => {
            const { left, bottom } = currentTarget.getBoundingClientRect()
            openMenu(target, { x: left, y: bottom })
          }}
        >
          <Icon name="more" />
        </Button>
      </div>
    </TitledSection>
  )
}

const emptyMap = new Map<string, never>()

/** Describes every node in text, including clients, as an alternative to the drawing of the cluster. */
function NodeList({ hasDetails }: { hasDetails: boolean }) {
  const nodes = usePlayerSelector((player) => {
    const { plan } = player.run()
    const models = buildNodeModels(player.world(), plan.protocol, (id) => getNodeName(plan, id), emptyMap)
    return models.map(({ id, title }) => {
      const { clock = '', timers = [] } = getNodeSummary(player, id) ?? {}
      return { id, title, timers, details: [`Local clock: ${clock}`, ...describeNodeCollections(player, id)] }
    })
  })
  return (
    <ul aria-label="Summary of all nodes" className="text-14">
      {nodes.map(({ id, title, timers, details }) => (
        <li key={id} className="border-t border-line py-2">
          <p className="font-semibold">{title}</p>
          <p>{timers.join(' · ')}</p>
          {hasDetails && <p className="text-muted">{details.join(' · ')}</p>}
        </li>
      ))}
    </ul>
  )
}

function StateTable({ rows, valueHeading }: { rows: readonly NodeStateFieldRow[]; valueHeading: string }) {
  const hasDisk = rows.some(({ disk }) => disk !== undefined)
  return (
    <table className="w-full text-14">
      <thead>
        <tr className="text-start text-13 text-muted">
          <th scope="col" className="text-start font-normal">
            <span className="sr-only">Variable</span>
          </th>
          <th scope="col" className="text-start font-normal">
            {valueHeading}
          </th>
          {hasDisk && (
            <th scope="col" className="text-start font-normal">
              on disk
            </th>
          )}
        </tr>
      </thead>
      <tbody>
        {rows.map(({ name, memory, disk, differs }) => (
          <tr key={name} className="border-t border-line align-top">
            <th scope="row" translate="no" className="py-1 pe-3 text-start font-normal text-muted">
              {name}
            </th>
            <td translate="no" className="py-1 pe-3 font-mono break-words whitespace-pre-line">
              {memory}
            </td>
            {hasDisk && (
              <td translate="no" className={`py-1 font-mono break-words ${differs ? 'font-bold' : ''}`}>
                {disk ?? <span className="font-sans text-muted">volatile</span>}
              </td>
            )}
          </tr>
        ))}
      </tbody>
    </table>
  )
}

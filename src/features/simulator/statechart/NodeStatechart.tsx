import { useMemo, useState } from 'react'
import { layOutStatechart } from '#view-model/scene/statechart/layout.ts'
import { formatMachineJson } from '#view-model/scene/statechart/machine-json.ts'
import { downloadText, toSafeFileName } from '#ui/browser/download.ts'
import { Button } from '#ui/components/Button.tsx'
import { FullPageDialog } from '#ui/components/FullPageDialog.tsx'
import { usePlayer, usePlayerSelector } from '#ui/state/usePlayer.ts'
import {
  getStatechartStatus,
  type StatechartStatus,
  type StatechartEventSummary,
  type NodeTimerCountdown,
} from './status.ts'
import { StatechartDiagram } from './StatechartDiagram.tsx'
import { joinWithCommas } from '#view-model/scene/text/format.ts'
import { transitionExitsState } from '#view-model/scene/statechart/handled-events.ts'
import {
  buildStatechartModel,
  formatTransitionTrigger,
  type StatechartModel,
  type StatechartTransition,
} from '#view-model/scene/statechart/model.ts'

export function NodeStatechart({ node }: { node: string }) {
  const status = usePlayerSelector((player) => getStatechartStatus(player, node))
  const player = usePlayer()
  const { protocol } = player.run().plan
  const machine = status && player.world().nodes.find(({ state }) => state.id === status.node)?.state.leaf.machine
  const chart = machine && buildStatechartModel(machine, protocol)
  const layout = useMemo(() => chart && layOutStatechart(chart), [chart])
  const [isEnlarged, setEnlarged] = useState(false)
  if (!status || !machine || !chart || !layout) return null

  const { up, change, last } = status
  const taken = up === 'down' ? [] : [...(change?.transitions ?? []), ...(last?.transitions ?? [])]
  const diagram = (
    <>
      <StatechartDiagram
        {...status}
        label={`Statechart of ${status.name}. The list below describes it in text.`}
        layout={layout}
        taken={taken}
      />
      <CurrentState status={status} chart={chart} />
    </>
  )

  const close = () => setEnlarged(false)
  const download = () =>
    downloadText(toSafeFileName(`${machine.id} machine`), formatMachineJson(machine), 'application/json')

  return (
    <>
      {diagram}
      <div className="flex flex-wrap gap-x-2 text-14">
        {chart.states.length > 2 && (
          <Button variant="link" onClick={() => setEnlarged(true)}>
            Enlarge the statechart
          </Button>
        )}
        <Button variant="link" onClick={download}>
          Download XState JSON
        </Button>
      </div>
      {isEnlarged && (
        <FullPageDialog
          label={`Statechart of ${status.name}`}
          title={`Statechart of ${status.name}`}
          onClose={close}
          actions={
            <Button className="ms-auto" onClick={close}>
              Close
            </Button>
          }
        >
          <div className="statechart-enlarged">
            <div>{diagram}</div>
            <TransitionList status={status} chart={chart} taken={taken} isOpen />
          </div>
        </FullPageDialog>
      )}
      <Timers timers={status.timers} paused={status.up === 'paused'} />
      <TransitionList status={status} chart={chart} taken={taken} />
    </>
  )
}

export function NodeTimersView({ node }: { node: string }) {
  const status = usePlayerSelector((player) => getStatechartStatus(player, node))
  return status && <Timers timers={status.timers} paused={status.up === 'paused'} />
}

function CurrentState({ status, chart }: { status: StatechartStatus; chart: StatechartModel }) {
  const { up, last, change } = status
  const isLastExplained = last?.isStart === true || (last?.at === change?.at && last?.event === change?.event)
  return (
    <div className="statechart-status text-14">
      <p>
        <BoldMarkup text={describeState(status, chart)} />
      </p>
      {up !== 'down' && last && !isLastExplained && <p className="text-muted">{describeLastEvent(last)}</p>}
      {up !== 'down' && last && <Guards guards={last.guards} />}
    </div>
  )
}

function describeState({ name: node, up, activeStates, change }: StatechartStatus, chart: StatechartModel): string {
  const state = formatStatePath(chart, activeStates)
  if (up === 'down')
    return `*${node} has crashed*. A restart resets the machine to *${state}*, where it handles the event start.`
  const sentence = !change
    ? `${node} is in state *${state}*.`
    : change.isStart
      ? `${node} started in state *${state}* at ${change.at}.`
      : `${node} entered state *${state}* at ${change.at} in response to ${change.event}.`
  return up === 'paused' ? `${sentence} It is *paused* and handles no events.` : sentence
}

function describeLastEvent({ at: time, event, transitions }: StatechartEventSummary): string {
  return transitions.length > 0
    ? `${time}: ${event} was handled without leaving this state.`
    : `${time}: ${event} was ignored in this state.`
}

function Guards({ guards }: Pick<StatechartEventSummary, 'guards'>) {
  if (guards.length === 0) return null
  return (
    <ul aria-label="Guard conditions evaluated for this event" className="mt-1 flex flex-wrap gap-x-4">
      <li className="text-muted">Guards:</li>
      {guards.map(({ guard, passed }) => (
        <li key={`${guard} ${passed}`} className={passed ? 'font-semibold' : 'text-muted'}>
          <span aria-hidden="true">{passed ? '✓ ' : '✗ '}</span>
          {`${guard}: ${passed}`}
        </li>
      ))}
    </ul>
  )
}

function Timers({ timers, paused }: { timers: readonly NodeTimerCountdown[]; paused: boolean }) {
  if (timers.length === 0) return null
  return (
    <ul aria-label="Running timers" className="statechart-timers my-3 text-14">
      {timers.map(({ name, remaining, percentLeft }) => (
        <li key={name} className="statechart-timer">
          <span>{name}</span>
          <span className="statechart-timer-bar" aria-hidden="true" data-paused={paused}>
            <span style={{ transform: `scaleX(${percentLeft / 100})` }} />
          </span>
          <span className="statechart-timer-left font-mono">{remaining}</span>
        </li>
      ))}
    </ul>
  )
}

interface TransitionListProps {
  readonly status: StatechartStatus
  readonly chart: StatechartModel
  readonly taken: readonly number[]
  readonly isOpen?: boolean
}

/** A text alternative to the diagram: every state with its outgoing transitions. */
function TransitionList({ status, chart, taken, isOpen }: TransitionListProps) {
  const active = status.up === 'down' ? [] : status.activeStates
  const anywhere = { id: null, name: 'any state', parent: null }
  const rows = [...chart.states, anywhere].map((state) => ({
    ...state,
    outgoing: chart.transitions.filter(({ from }) => from === state.id),
  }))
  return (
    <details open={isOpen} className="statechart-list text-14">
      <summary className="min-h-11 cursor-pointer content-center font-semibold">All states and transitions</summary>
      <dl>
        {rows
          .filter(({ id, outgoing }) => id !== null || outgoing.length > 0)
          .map(({ id, name, parent, outgoing }) => (
            <div key={id} className="border-t border-line py-2">
              <dt className="font-semibold">
                {name}
                {id !== null && active.includes(id) && <span className="statechart-now"> current</span>}
                {parent !== null && (
                  <span className="font-normal text-muted"> {`in ${getStateName(chart, parent)}`}</span>
                )}
              </dt>
              {outgoing.length === 0 && <dd className="text-muted">No outgoing transitions.</dd>}
              {outgoing.map((transition) => {
                const isJustTaken = taken.includes(transition.id)
                const text = describeTransition(chart, transition)
                return (
                  <dd key={transition.id} className={isJustTaken ? 'font-semibold' : 'text-muted'}>
                    {isJustTaken ? `${text} (last taken)` : text}
                  </dd>
                )
              })}
            </div>
          ))}
      </dl>
    </details>
  )
}

function BoldMarkup({ text }: { text: string }) {
  return text.split('*').map((part, i) =>
    i % 2 === 1 ? (
      // oxlint-disable-next-line react/no-array-index-key -- the parts of a sentence have no stable key
      <strong key={i}>{part}</strong>
    ) : (
      part
    ),
  )
}

/** Formats nested states, outermost first: `candidate, dry run`. */
const formatStatePath = (chart: StatechartModel, stateIds: readonly string[]): string =>
  joinWithCommas(stateIds.toReversed().map((id) => getStateName(chart, id)))

const getStateName = (chart: StatechartModel, id: string): string =>
  chart.states.find((state) => state.id === id)?.name ?? id

/** Formats a transition as `detect timeout [automatic failover]: to dry run`. */
function describeTransition(chart: StatechartModel, transition: StatechartTransition): string {
  const { from, to, edge } = transition
  const what = formatTransitionTrigger(transition)
  if (to === null || !transitionExitsState(edge)) return `${what}: stay in this state`
  return to === from ? `${what}: re-enter this state` : `${what}: go to ${getStateName(chart, to)}`
}

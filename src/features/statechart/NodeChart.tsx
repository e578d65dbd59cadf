import { useMemo } from 'react'
import { layOutStatechart } from '../../view-model/scene/statechart/layout.ts'
import { usePlayer, usePlayerSelector } from '../../ui/state/usePlayer.ts'
import { lookAt, type Look, type Taken, type RunningTimer } from './look.ts'
import { ChartPicture } from './ChartPicture.tsx'
import { strings } from './texts.ts'
import { strings as machineSays } from '../../view-model/scene/statechart/strings.ts'
import { joinWithCommas } from '../../view-model/scene/display-names.ts'
import { exitsState } from '../../view-model/scene/statechart/handled-events.ts'
import {
  buildStatechartModel,
  formatTransitionTrigger,
  type StatechartModel,
  type StatechartTransition,
} from '../../view-model/scene/statechart/statechart-model.ts'

/** A node's machine as its definition has it, and where in it the node is. */
export function NodeChart({ node }: { node: string }) {
  const look = usePlayerSelector((player) => lookAt(player, node))
  const { roles } = usePlayer().run().plan.protocol
  const machine = look && roles[look.role]?.machine
  const chart = useMemo(() => machine && buildStatechartModel(machine), [machine])
  const drawing = useMemo(() => chart && layOutStatechart(chart), [chart])
  if (!look || !chart || !drawing) return null
  const { up, change, last } = look
  const taken = up === 'down' ? [] : [...(change?.transitions ?? []), ...(last?.transitions ?? [])]
  return (
    <>
      <Present look={look} chart={chart} />
      <ChartPicture {...look} label={strings.picture({ node: look.name })} drawing={drawing} taken={taken} />
      <Timers timers={look.timers} paused={look.up === 'paused'} />
      <TransitionList look={look} chart={chart} taken={taken} />
    </>
  )
}

/** Only its timers. */
export function NodeTimers({ node }: { node: string }) {
  const look = usePlayerSelector((player) => lookAt(player, node))
  return look && <Timers timers={look.timers} paused={look.up === 'paused'} />
}

/** Where the node is, how it came there, and what it made of its last event. */
function Present({ look, chart }: { look: Look; chart: StatechartModel }) {
  const { up, last, change } = look
  const isNew = last !== undefined && last.at === change?.at && last.event === change.event
  return (
    <div className="statechart-present text-14">
      <p>
        <Emphasised text={whereText(look, chart)} />
      </p>
      {up !== 'down' && last && !isNew && <p className="text-muted">{reactionText(last)}</p>}
      {up !== 'down' && last && <Guards asked={last.asked} />}
    </div>
  )
}

function whereText({ name: node, up, inside, change }: Look, chart: StatechartModel): string {
  const state = stateName(chart, inside)
  if (up === 'down') return strings.isDown({ node, state })
  if (!change) return up === 'paused' ? strings.isInPaused({ node, state }) : strings.isIn({ node, state })
  const values = { node, state, time: change.at, event: change.event }
  return up === 'paused' ? strings.isInSincePaused(values) : strings.isInSince(values)
}

function reactionText({ at: time, event, transitions }: Taken): string {
  return transitions.length > 0 ? strings.stays({ time, event }) : strings.notForThisState({ time, event })
}

/** The guards of the last event, in the order in which they were asked. */
function Guards({ asked }: Pick<Taken, 'asked'>) {
  if (asked.length === 0) return null
  return (
    <ul aria-label={strings.guardsThen()} className="mt-1 flex flex-wrap gap-x-4">
      <li className="text-muted">{strings.guards()}</li>
      {asked.map(({ guard, held }) => (
        <li key={`${guard} ${held}`} className={held ? 'font-semibold' : 'text-muted'}>
          <span aria-hidden="true">{held ? '✓ ' : '✗ '}</span>
          {held ? strings.guardHeld({ guard }) : strings.guardFailed({ guard })}
        </li>
      ))}
    </ul>
  )
}

/** What is left of each running timer, in words and as a bar that runs out. */
function Timers({ timers, paused }: { timers: readonly RunningTimer[]; paused: boolean }) {
  if (timers.length === 0) return null
  return (
    <ul aria-label={strings.runningTimers()} className="statechart-timers my-3 text-14">
      {timers.map(({ name, left, share }) => (
        <li key={name} className="statechart-timer">
          <span>{name}</span>
          <span className="statechart-timer-bar" aria-hidden="true" data-paused={paused}>
            <span style={{ transform: `scaleX(${share / 100})` }} />
          </span>
          <span className="statechart-timer-left font-mono">{left}</span>
        </li>
      ))}
    </ul>
  )
}

interface TransitionListProps {
  readonly look: Look
  readonly chart: StatechartModel
  readonly taken: readonly number[]
}

/** The whole picture as text: every state with everything that leads on from it. */
function TransitionList({ look, chart, taken }: TransitionListProps) {
  const now = look.up === 'down' ? [] : look.inside
  const anywhere = { id: null, name: machineSays.anyState(), parent: null }
  const rows = [...chart.states, anywhere].map((state) => ({
    ...state,
    own: chart.transitions.filter(({ from }) => from === state.id),
  }))
  return (
    <details className="statechart-list text-14">
      <summary className="min-h-11 cursor-pointer content-center font-semibold">{strings.all()}</summary>
      <dl>
        {rows
          .filter(({ id, own }) => id !== null || own.length > 0)
          .map(({ id, name, parent, own }) => (
            <div key={id} className="border-t border-line py-2">
              <dt className="font-semibold">
                {name}
                {id !== null && now.includes(id) && <span className="statechart-now"> {strings.now()}</span>}
                {parent !== null && (
                  <span className="font-normal text-muted"> {strings.inState({ state: nameIn(chart, parent) })}</span>
                )}
              </dt>
              {own.length === 0 && <dd className="text-muted">{strings.nothingLeadsOn()}</dd>}
              {own.map((transition) => {
                const isJustTaken = taken.includes(transition.id)
                const text = transitionText(chart, transition)
                return (
                  <dd key={transition.id} className={isJustTaken ? 'font-semibold' : 'text-muted'}>
                    {isJustTaken ? strings.justTaken({ transition: text }) : text}
                  </dd>
                )
              })}
            </div>
          ))}
      </dl>
    </details>
  )
}

/** A sentence in which whatever stands between asterisks is strong. */
function Emphasised({ text }: { text: string }) {
  return text.split('*').map((part, place) =>
    place % 2 === 1 ? (
      // oxlint-disable-next-line react/no-array-index-key -- the parts of a sentence have no names
      <strong key={place}>{part}</strong>
    ) : (
      part
    ),
  )
}

/** `candidate, dry run`: from the outside in. */
const stateName = (chart: StatechartModel, inside: readonly string[]): string =>
  joinWithCommas(inside.toReversed().map((id) => nameIn(chart, id)))

const nameIn = (chart: StatechartModel, id: string): string => chart.states.find((state) => state.id === id)?.name ?? id

/** `detect timeout [is automatic]: to dry run`. */
function transitionText(chart: StatechartModel, transition: StatechartTransition): string {
  const { from, to, edge } = transition
  const what = formatTransitionTrigger(transition)
  if (to === null || !exitsState(edge)) return strings.whatStays({ what })
  return to === from ? strings.whatBeginsAnew({ what }) : strings.whatLeadsTo({ what, state: nameIn(chart, to) })
}

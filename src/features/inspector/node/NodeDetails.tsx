import { getNodeName } from '../../../view-model/scene/display-names.ts'
import { getMenuActions } from '../../../ui/stage/input/get-menu-actions.ts'
import { intervene } from '../../../ui/state/intervene.ts'
import { Button } from '../../../ui/components/Button.tsx'
import { Icon } from '../../../ui/components/Icon.tsx'
import { Section } from '../../../ui/components/Section.tsx'
import { useUi } from '../../../ui/state/ui-store.ts'
import { usePlayer, usePlayerSelector } from '../../../ui/state/usePlayer.ts'
import { Collapsible } from '../../../ui/components/Collapsible.tsx'
import { beliefsOf } from './beliefs.ts'
import { summaryOf, type NodeSummary, holdingsOf, type StateRow } from './node.ts'
import { NodeChart, NodeTimers } from '../../statechart/NodeChart.tsx'
import { strings } from './strings.ts'
import { buildNodeModels } from '../../../view-model/scene/node-model.ts'

/** The selected node: what it is, how it got there, what it remembers, and how to break it. */
export function NodeDetails() {
  const player = usePlayer()
  const select = useUi((ui) => ui.select)
  const selected = useUi(({ selection }) => (selection?.kind === 'node' ? selection.id : undefined))
  const { nodes, summary } = usePlayerSelector(() => ({
    nodes: player.world().nodes.map(({ state: now }) => ({ id: now.id, name: getNodeName(player.run().plan, now.id) })),
    summary: selected === undefined ? undefined : summaryOf(player, selected),
  }))
  return (
    <>
      <fieldset className="-mx-1 mb-4 flex flex-wrap gap-1">
        <legend className="sr-only">{strings.nodes()}</legend>
        {nodes.map(({ id, name }) => (
          <Button
            key={id}
            className="px-2 text-14 aria-pressed:bg-ink aria-pressed:text-bg"
            aria-pressed={id === selected}
            onClick={() => select(id === selected ? null : { kind: 'node', id })}
          >
            {name}
          </Button>
        ))}
      </fieldset>
      {summary ? <One summary={summary} /> : <p className="mb-6 text-muted">{strings.choose()}</p>}
      <Collapsible id="everyNode" title={strings.everyNode()}>
        <EveryNode />
      </Collapsible>
    </>
  )
}

function One({ summary }: { summary: NodeSummary }) {
  const { id, name, label, up, clock, troubles, rows, isProgram } = summary
  const beliefs = usePlayerSelector((player) => beliefsOf(player, id))
  const state = up === 'down' ? strings.down() : up === 'paused' ? strings.paused({ state: label }) : label
  return (
    <>
      <div className="mb-6">
        <h2 className="text-20 font-bold">
          {name} <span className="text-16 text-muted">{state}</span>
        </h2>
        <p className="text-14 text-muted">{[strings.clock({ clock }), ...troubles].join(' · ')}</p>
      </div>
      {beliefs.length > 0 && (
        <Section title={strings.beliefs()}>
          <ul>
            {beliefs.map(({ belief, truth, isWrong }) => (
              <li
                key={belief}
                className={`flex items-baseline justify-between gap-4 border-t border-line py-2.5 ${isWrong ? '-mx-3 rounded-card border-transparent bg-lost-soft px-3' : ''}`}
              >
                <span className="font-semibold">{belief}</span>
                <span className={`text-end ${isWrong ? 'font-bold text-lost' : 'text-muted'}`}>{truth}</span>
              </li>
            ))}
          </ul>
        </Section>
      )}
      {isProgram ? (
        <Section title={strings.remembers()}>
          {rows.length > 0 ? (
            <StateTable rows={rows} values={strings.value()} />
          ) : (
            <p className="text-muted">{strings.keepsNothing()}</p>
          )}
          <NodeTimers node={id} />
        </Section>
      ) : (
        <Section title={strings.howItGotHere()}>
          <NodeChart node={id} />
        </Section>
      )}
      <BreakIt node={id} name={name} />
      {rows.length > 0 && !isProgram && (
        <Collapsible id="memory" title={strings.remembers()}>
          <StateTable rows={rows} values={strings.inMemory()} />
        </Collapsible>
      )}
    </>
  )
}

/** The acts that people look for; the others are in its menu. */
const OFTEN = new Set(['crash', 'restart', 'pause', 'resume', 'cutOff', 'skew'])

function BreakIt({ node, name }: { node: string; name: string }) {
  const player = usePlayer()
  const openMenu = useUi((ui) => ui.openMenu)
  const target = { kind: 'node', id: node } as const
  const actions = usePlayerSelector(() =>
    getMenuActions(target, player.world(), player.run().plan).filter(({ id }) => OFTEN.has(id)),
  )
  return (
    <Section title={strings.breakIt()}>
      <div className="grid grid-cols-2 gap-2">
        {actions.map(({ id, label, intervention: line, form }) => (
          <Button
            key={id}
            variant="outline"
            className="bg-bg"
            onClick={({ currentTarget }) => {
              const { left, bottom } = currentTarget.getBoundingClientRect()
              if (form) openMenu(target, { x: left, y: bottom }, id)
              else intervene(player, line)
            }}
          >
            {label}
          </Button>
        ))}
        <Button
          variant="outline"
          className="bg-bg"
          aria-label={strings.menu({ node: name })}
          aria-haspopup="menu"
          onClick={({ currentTarget }) => {
            const { left, bottom } = currentTarget.getBoundingClientRect()
            openMenu(target, { x: left, y: bottom })
          }}
        >
          <Icon name="more" />
        </Button>
      </div>
    </Section>
  )
}

const nothing = new Map<string, never>()

/** The whole cluster to be read or heard, clients too: what the stage shows at a glance, in its own words. */
function EveryNode() {
  const nodes = usePlayerSelector((player) => {
    const { plan } = player.run()
    const looks = buildNodeModels(player.world(), plan.protocol, (id) => getNodeName(plan, id), nothing)
    return looks.map(({ id, title }) => {
      const { clock = '', timers = [] } = summaryOf(player, id) ?? {}
      return { id, title, timers, facts: [strings.clock({ clock }), ...holdingsOf(player, id)] }
    })
  })
  return (
    <ul aria-label={strings.everyNode()} className="text-14">
      {nodes.map(({ id, title, timers, facts }) => (
        <li key={id} className="border-t border-line py-2">
          <p className="font-semibold">{title}</p>
          <p>{timers.join(' · ')}</p>
          <p className="text-muted">{facts.join(' · ')}</p>
        </li>
      ))}
    </ul>
  )
}

/** Every part of its state by name: in memory, and what is on its disk. */
/** `values`: the heading of the first column of them. */
function StateTable({ rows, values }: { rows: readonly StateRow[]; values: string }) {
  const hasDisk = rows.some(({ disk }) => disk !== undefined)
  return (
    <table className="w-full text-14">
      <thead>
        <tr className="text-start text-13 text-muted">
          <th scope="col" className="text-start font-normal">
            <span className="sr-only">{strings.what()}</span>
          </th>
          <th scope="col" className="text-start font-normal">
            {values}
          </th>
          {hasDisk && (
            <th scope="col" className="text-start font-normal">
              {strings.onDisk()}
            </th>
          )}
        </tr>
      </thead>
      <tbody>
        {rows.map(({ name, memory, disk, differs }) => (
          <tr key={name} className="border-t border-line align-top">
            <th scope="row" className="py-1 pe-3 text-start font-normal text-muted">
              {name}
            </th>
            <td className="py-1 pe-3 font-mono break-words">{memory}</td>
            {hasDisk && (
              <td className={`py-1 font-mono break-words ${differs ? 'font-bold text-lost' : ''}`}>
                {disk ?? <span className="font-sans text-muted">{strings.crashTakesIt()}</span>}
              </td>
            )}
          </tr>
        ))}
      </tbody>
    </table>
  )
}

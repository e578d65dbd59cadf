import type { NodeRoleDisplay, NodeState, Protocol } from '#core/engine/protocol.ts'
import { compileStatechart, type StatechartLeaf } from '#core/engine/statechart/compiler.ts'
import { engineNoteNames } from '#core/engine/trace.ts'
import { describeModuleStep, stepTemplates } from './captions.ts'

type Tint = NodeRoleDisplay['tint']

/** Gives a module captions, and a look for each state. Its own notes and views take precedence. No run changes. */
export function withDerivedDisplay(protocol: Protocol, { hasOwnView }: { hasOwnView: boolean }): Protocol {
  assertOwnNoteNames(protocol)
  const tints = assignTints(protocol, hasOwnView)

  function view(node: NodeState): NodeRoleDisplay {
    const own = protocol.view(node)
    const tint = own.kind === 'other' && (own.tint ?? tints.get(node.leaf.id))
    return tint ? { ...own, tint } : own
  }

  return {
    ...protocol,
    view,
    describeStep: (step) => describeModuleStep(protocol, step),
    noteTemplates: { ...protocol.noteTemplates, ...stepTemplates },
  }
}

/** A note with one of the simulator's names would get the simulator's sentence, or be drawn as a crash. */
function assertOwnNoteNames({ noteTemplates }: Protocol): void {
  const taken = [...engineNoteNames, ...Object.keys(stepTemplates)].find((name) => Object.hasOwn(noteTemplates, name))
  if (taken) throw new TypeError(`The simulator has a sentence named '${taken}'. Give your sentence another name.`)
}

const RIMS = ['dashed', 'thick', 'dotted', 'split', 'ticked'] as const

/**
 * The initial state stays plain, and the others differ in their rims. The last state is filled, because it is usually the
 * goal. A module with its own view may give that look to a `holder` instead.
 */
function assignTints({ roles }: Protocol, hasOwnView: boolean): ReadonlyMap<StatechartLeaf['id'], Tint> {
  const [servers] = Object.values(roles)
  const charts = servers?.machines.map((machine) => compileStatechart(machine)) ?? []
  const states = charts.flatMap(({ leaves }) => leaves).filter((leaf) => leaf !== charts[0]?.initial)

  const filled = hasOwnView ? undefined : states.at(-1)
  return new Map(states.map((state, index) => [state.id, state === filled ? 'filled' : RIMS[index % RIMS.length]]))
}

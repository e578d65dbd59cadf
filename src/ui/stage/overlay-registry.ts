import type { RunStepReducer, Micros, NodeId, Protocol } from '../../core/engine/protocol.ts'
import type { ProtocolVisual } from '../../core/engine/protocol/visuals.ts'
import type { FigureInput } from '../../core/engine/world.ts'
import type { RunMoment } from '../../core/engine/timeline.ts'
import { getNodeName } from '../../view-model/scene/text/format.ts'
import type { Run } from '../../runtime/run.ts'

type DrawOverlay = (input: FigureInput) => readonly ProtocolVisual[]

const files = import.meta.glob<DrawOverlay>('../../content/protocols/*/overlay.ts', { import: 'overlay' })

const idsByFile = import.meta.glob<string>('../../content/protocols/*/overlay.ts', {
  query: '?protocol-id',
  import: 'id',
  eager: true,
})

const loaders: Readonly<Record<string, () => Promise<DrawOverlay>>> = Object.fromEntries(
  Object.entries(files).map(([file, load]) => [idsByFile[file] ?? file, load]),
)
const loaded = new Map<string, DrawOverlay>()

/** Whether the protocol has an extra drawing, such as a hash ring. Known before the drawing's code loads. */
export const hasProtocolOverlay = ({ id }: Protocol): boolean => id in loaders

export async function loadProtocolOverlay({ id }: Protocol): Promise<void> {
  const draw = await loaders[id]?.()
  if (draw) loaded.set(id, draw)
}

/** Returns the shapes of the protocol's extra drawing (such as a hash ring) at `at`. Empty until it loads. */
export const getOverlayShapes = (run: Run, moment: RunMoment, at: Micros): readonly ProtocolVisual[] =>
  loaded.get(run.plan.protocol.id)?.(buildFigureInput(run, moment, at)) ?? []

export function buildFigureInput(run: Run, moment: RunMoment, at: Micros, selected?: NodeId): FigureInput {
  const { plan, timeline } = run
  const { protocol } = plan
  const world = timeline.worldAt(moment)
  const servers = world.nodes.flatMap(({ state, client }) => (client || state.role === 'newcomer' ? [] : [state]))
  // Look up by id: `defineProtocol` wraps each reducer to see only servers, so it is a different object.
  const registered = <H>(reducer: RunStepReducer<H>): RunStepReducer<H> =>
    protocol.metrics.find(({ id }) => id === reducer.id) ?? reducer
  return {
    at,
    endsAt: plan.endsAt,
    servers,
    world,
    trace: timeline.trace,
    eventCount: timeline.traceCount(moment),
    isSandbox: plan.scenario.sandbox !== undefined,
    selected,
    nameOf: (id) => getNodeName(plan, id),
    getReducerState: (reducer) => timeline.reducerStateAt(registered(reducer), moment),
  }
}

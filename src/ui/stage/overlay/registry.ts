import type { Reducer, Micros, Protocol } from '../../../core/engine/protocol.ts'
import type { Visual } from '../../../core/engine/visuals.ts'
import type { OverlayInput } from '../../../core/engine/world.ts'
import type { Moment } from '../../../core/engine/timeline.ts'
import { getNodeName } from '../../../view-model/scene/display-names.ts'
import type { Run } from '../../../runtime/run.ts'

type Draw = (sight: OverlayInput) => readonly Visual[]

const files = import.meta.glob<Draw>('../../../content/protocols/*/overlay.ts', { import: 'overlay' })

const idsByFile = import.meta.glob<string>('../../../content/protocols/*/overlay.ts', {
  query: '?protocol-id',
  import: 'id',
  eager: true,
})

/** Overlay loaders by protocol id. An overlay loads when it is first shown. */
const pictures: Readonly<Record<string, () => Promise<Draw>>> = Object.fromEntries(
  Object.entries(files).map(([file, load]) => [idsByFile[file] ?? file, load]),
)
const loaded = new Map<string, Draw>()

/** Known at once, so that room is made for it from the beginning. */
export const hasPicture = ({ id }: Protocol): boolean => id in pictures

export async function loadPicture({ id }: Protocol): Promise<void> {
  const draw = await pictures[id]?.()
  if (draw) loaded.set(id, draw)
}

/** What lies on no node, at the playhead; nothing until it is loaded. */
export function pictureAt(run: Run, moment: Moment, at: Micros): readonly Visual[] {
  const { plan, timeline } = run
  const { protocol } = plan
  const servers = timeline
    .worldAt(moment)
    .nodes.flatMap(({ state: now, client }) => (client || now.role === 'newcomer' ? [] : [now]))
  // By its id: `define` has it meet servers only, which makes another object of it.
  const kept = <H>(own: Reducer<H>): Reducer<H> => protocol.metrics.find(({ id }) => id === own.id) ?? own
  const draw = loaded.get(protocol.id)
  return (
    draw?.({
      at,
      endsAt: plan.endsAt,
      servers,
      nameOf: (id) => getNodeName(plan, id),
      getReducerState: (own) => timeline.reducerStateAt(kept(own), moment),
    }) ?? []
  )
}

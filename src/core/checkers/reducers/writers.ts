import type { Reducer, Micros, NodeId, NodeState, Protocol } from '../../engine/protocol.ts'

export interface Writers {
  /** The running nodes that take writes now, in the order in which they began. */
  readonly now: ReadonlyMap<NodeId, Writer>
  /** There has been one. */
  readonly hasBeen: boolean
  /** The first time that there were two. */
  readonly clash?: Clash
  /** The last time, if that is another one. */
  readonly again?: Clash
}

interface Writer {
  /** Of what; `true` of everything. */
  readonly what: string | true
  readonly at: Micros
  readonly trace: number
}

export interface Clash {
  readonly nodes: readonly NodeId[]
  readonly at: Micros
  /** When one of them was none any more. */
  readonly until?: Micros
  readonly trace: number
}

/** Watches who takes writes on its own authority. */
export function writersFold(protocol: Protocol): Reducer<Writers> {
  const writtenBy = (node: NodeState): string | boolean => node.up === 'up' && (protocol.acceptsWrites?.(node) ?? false)
  const mayDiffer = (before: NodeState, after: NodeState): boolean =>
    before.up !== after.up || before.leaf !== after.leaf || before.context !== after.context
  return {
    id: 'checks/writers',
    start(nodes) {
      const now = new Map(
        nodes.flatMap((node) => {
          const what = writtenBy(node)
          return what === false ? [] : [[node.id, { what, at: 0, trace: 0 }] as const]
        }),
      )
      return { now, hasBeen: now.size > 0 }
    },
    step(h, { at, traceId: trace }, before, after) {
      if (!mayDiffer(before, after)) return h
      const what = writtenBy(after)
      if ((h.now.get(after.id)?.what ?? false) === what) return h
      const now = new Map(h.now)
      now.delete(after.id)
      if (what !== false) now.set(after.id, { what, at, trace })
      const next = { ...h, now, hasBeen: now.size > 0 || h.hasBeen }
      const last = h.again ?? h.clash
      const isOpen = last !== undefined && last.until === undefined
      if (isOpen && !last.nodes.includes(after.id)) return next
      const over = isOpen && { [h.again ? 'again' : 'clash']: { ...last, until: at } }
      const clash = clashAmong(now)
      return { ...next, ...over, ...(clash && { [last ? 'again' : 'clash']: clash }) }
    },
  }
}

/** Whoever was the last to write what others do, and these. */
function clashAmong(now: Writers['now']): Clash | undefined {
  for (const [id, { what, at, trace }] of [...now].toReversed()) {
    const rivals = [...now].flatMap(([other, writer]) => (other !== id && areSame(writer.what, what) ? [other] : []))
    if (rivals.length > 0) return { nodes: [...rivals, id], at, trace }
  }
  return undefined
}

const areSame = (one: string | true, other: string | true): boolean => one === true || other === true || one === other

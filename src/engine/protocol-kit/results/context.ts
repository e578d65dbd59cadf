import type { Micros, NodeId, NodeState } from '#engine/simulator/protocol.ts'
import type { OwnFinding, ResultContext, Subject } from '#engine/simulator/protocol/results.ts'

/** Reads the servers and the user's action from the context of a result. */

/** The context of any protocol. `S` is a server's state, and `N` is the name of a note. */
export type Context<S = unknown, N extends string = string> = Omit<ResultContext<S, unknown, N>, 'config'>

/** Returns the IDs of all servers, including those that are down. */
export const getServerIds = (at: Micros, { run }: Context): readonly NodeId[] => run.serversAt(at).map(({ id }) => id)

export const getServer = <S>(id: NodeId | undefined, at: Micros, { run }: Context<S>) =>
  run.serversAt(Math.max(0, at)).find((server) => server.id === id)

export const getRunningServers = <S>(at: Micros, { run }: Context<S>): readonly NodeState<S>[] =>
  run.serversAt(at).filter(({ up }) => up === 'up')

/** Returns a finding that begins with the action, if no server is running at `at`. */
export function findNoServers(at: Micros, subject: Subject, text: string, context: Context): OwnFinding | undefined {
  if (getRunningServers(at, context).length > 0) return undefined
  return { kind: 'blocked', at: context.from, subject, nodes: [], describe: () => text }
}

/** Returns the time of the first fault or repair after `at`, or else the end. A result must stay true until then. */
export const getNextActionTime = (at: Micros, { run }: Context): Micros =>
  run.actions.find((action) => action.at > at)?.at ?? run.to

/** Returns how much faster than the true time a node's clock runs. It is negative for a slow clock. */
export const getDriftPpm = (node: NodeId, at: Micros, { run }: Context): number =>
  run.worldAt(at).nodes.find(({ state }) => state.id === node)?.clock.driftPpm ?? 0

/** Returns the node of the user's latest action, if the action is about one node. */
export const getTarget = ({ action }: Context): NodeId | undefined => ('node' in action ? action.node : undefined)

/** Returns true if the user's latest action is a skew or a drift. */
export const isClockFault = ({ action, actionIsRepair }: Context): boolean =>
  !actionIsRepair && (action.do === 'skew' || action.do === 'drift')

import { majorityOf, type NodeId } from '#kit'
import type { Config } from '../../spec.ts'

/** The kinds of member in a MongoDB replica set. `servers` includes the arbiter. */

/** Returns the servers in a list of ids or default names, such as `S2, S3`, with `undefined` for a word that names none. */
export const parseServerList = (text: string, servers: readonly NodeId[]): readonly (NodeId | undefined)[] =>
  (text.match(/[^\s,]+/g) ?? []).map((word) => {
    const ids = [word, word.replace(/^s(?=\d+$)/i, 'n')].map((id) => id.toLowerCase())
    return servers.find((id) => ids.includes(id.toLowerCase()))
  })

/** Returns the last server, unless it is the only one. */
export const getArbiter = ({ arbiters }: Config, servers: readonly NodeId[]): NodeId | null =>
  arbiters > 0 && servers.length > 1 ? (servers.at(-1) ?? null) : null

export const getDataServers = (config: Config, servers: readonly NodeId[]): readonly NodeId[] =>
  getArbiter(config, servers) === null ? servers : servers.slice(0, -1)

export function getVoters({ nonVoting }: Config, servers: readonly NodeId[]): readonly NodeId[] {
  const excluded = parseServerList(nonVoting, servers)
  return excluded.length === 0 ? servers : servers.filter((id) => !excluded.includes(id))
}

/** Returns the voters that store data, and how many of them a majority write needs (MongoDB's `writeMajorityCount`). */
export function getWriteMajority({ voters, arbiter }: { voters: readonly NodeId[]; arbiter: NodeId | null }) {
  const withData = voters.filter((id) => id !== arbiter)
  return { voters: withData, need: Math.min(majorityOf(voters.length), withData.length) }
}

import * as v from 'valibot'
import { majorityOf } from '#kit'
import type { Entry } from './log.ts'

const termSchema = (min: number) => {
  const expected = `an integer of at least ${min}`
  return v.pipe(v.number(expected), v.safeInteger(expected), v.minValue(min, expected))
}

const entrySchema = (serverId: v.GenericSchema<string>) =>
  v.pipe(
    v.strictObject({
      term: termSchema(1),
      key: v.optional(v.string()),
      value: v.optional(v.union([v.string(), v.number(), v.boolean(), v.null()])),
      members: v.optional(
        v.pipe(
          v.array(serverId),
          v.check(
            (ids) => ids.length > 0 && new Set(ids).size === ids.length,
            'one or more servers, without duplicates',
          ),
        ),
      ),
    }),
    v.check(({ key, members }) => key === undefined || !members, 'either "key" or "members", not both'),
    v.check(({ key, value }) => key !== undefined || value === undefined, 'a "key" for the "value"'),
  )

type InitialEntry = v.InferOutput<ReturnType<typeof entrySchema>>

/** A number is short for a no-op entry of that term. */
function entryOrTermSchema(serverId: v.GenericSchema<string>) {
  const term = v.pipe(
    termSchema(1),
    v.transform((number): InitialEntry => ({ term: number })),
  )
  const entry = entrySchema(serverId)
  return v.lazy((input) => (typeof input === 'number' ? term : entry))
}

/**
 * Schema of the initial `disk` that a scenario may give to a Raft server. Disks are not compared with each other here:
 * contradictory logs violate Log Matching at the start of the run.
 */
export const diskSchema = (serverId: v.GenericSchema<string>) =>
  v.pipe(
    v.strictObject({
      term: v.optional(termSchema(0)),
      vote: v.optional(v.nullable(serverId)),
      log: v.pipe(
        v.array(entryOrTermSchema(serverId)),
        v.checkItems(
          ({ term }, i, log) => term >= (log[i - 1]?.term ?? 0),
          'at least the term of the previous entry: terms never decrease in a log',
        ),
      ),
    }),
    v.transform((disk) => ({ ...disk, term: disk.term ?? disk.log.at(-1)?.term ?? 0 })),
    v.check(
      ({ term, log }) => term >= (log.at(-1)?.term ?? 0),
      'a "term" that is at least the term of the last log entry',
    ),
  )

export type InitialDisk = v.InferOutput<ReturnType<typeof diskSchema>>

/** Converts a log entry given in a scenario to a Raft entry. Equal terms and indexes get equal ids. */
export const toEntry = ({ term, key, value, members }: InitialDisk['log'][number], position: number): Entry => {
  if (members) return { term, command: null, members }

  const id = `disk-${term}-${position + 1}`
  const command = { id, client: null, session: id, serial: 1, op: 'write', value: value ?? null }
  return { term, command: key === undefined ? null : { ...command, key } }
}

/**
 * Warns if the initial logs in a scenario contain an entry whose leader cannot have been elected, because no majority
 * has reached the entry's term (§5.2). A server with no disk or in term 0 counts as a voter, since it may have been
 * wiped after voting. Other impossible states are not detected.
 */
export function getInitialLogWarnings(disks: ReadonlyMap<string, InitialDisk | undefined>): readonly string[] {
  const logs = [...disks.values()].map((disk) => disk?.log ?? [])
  // If the membership has changed, the configuration before the first configuration entry is unknown.
  const hasReconfigured = logs.flat().some(({ members }) => members)
  const initial = hasReconfigured ? undefined : [...disks.keys()]

  for (const log of logs) {
    let voters = initial
    for (const [i, { term, members }] of log.entries()) {
      const startsTerm = term !== log[i - 1]?.term
      if (voters && startsTerm) {
        const behind = voters.filter((id) => (disks.get(id)?.term || term) < term).length
        const couldBeElected = voters.length - behind >= majorityOf(voters.length)
        if (!couldBeElected) return [describeImpossibleTerm(term, behind, voters.length)]
      }
      voters = members ?? voters
    }
  }

  return []
}

function describeImpossibleTerm(term: number, behind: number, voters: number): string {
  const verb = behind === 1 ? 'is' : 'are'
  return `An initial disk has an entry of term ${term}, but ${behind} of ${voters} servers ${verb} in an earlier term, so no majority elected its leader. Raft cannot reach this state without losing data, and may violate its guarantees from here.`
}

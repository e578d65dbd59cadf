import { except } from '#engine/lib/lists.ts'
import { omit } from '#engine/lib/omit.ts'
import { listFields, type Scenario } from './schema.ts'

// Each list is a group of the schema minus its exceptions, so it includes a new field by default.

/**
 * The fields that determine a run's events, together with the script. The other run fields say when the run ends and how
 * it is checked.
 */
export const setupFields = except(
  listFields('run'),
  'script',
  'endMs',
  'sandbox',
  'quietMs',
  'checks',
  'deletedServers',
)

/** The fields that select the code that the nodes run, and its settings. */
const protocolFields = ['protocol', 'program', 'codeChange', 'module', 'recording', 'knobs', 'rulesOff'] as const

/** The fields that describe the nodes, their network and their requests. */
export const clusterFields = except(setupFields, ...protocolFields, 'seed')

/** The run and display fields that still apply with another protocol and another script. */
export const portableFields = except(
  listFields('run', 'display'),
  ...protocolFields,
  'script',
  'sandbox',
  'checks',
  'deletedServers',
  'logs',
  'stage',
  'stakes',
)

/** The optional lesson fields that may be untrue of a changed run. */
export const narrationFields = except(
  listFields('lesson'),
  'v',
  'id',
  'title',
  'chapter',
  'challenge',
  'question',
  'sources',
  'expect',
)

/** Removes the `narrationFields`, except for those in `kept`. */
export const withoutNarration = (scenario: Scenario, ...kept: typeof narrationFields): Scenario =>
  omit(scenario, ...narrationFields.filter((field) => !kept.includes(field)))

import { defineStrings } from '../../lib/i18n.ts'

export const strings = defineStrings('sandbox', {
  servers: { one: '{count} server', other: '{count} servers' },
  joinedServers: '{joined} of {count} servers joined',
  liveChangeHint: 'To add or remove a server without a restart, click the number of servers.',
  liveChangeHintInTools: 'To add or remove a server without a restart, use the Tools menu.',
  add: 'Add {server} to the running cluster',
  remove: 'Remove {server}',
  noLeader: 'Raft needs a leader to add or remove a server',
  noMajority: 'No server can be removed: a majority must keep running',
  noController: 'The controller must be running to add or remove a server',
  noMembershipChange: 'This cluster is too small to lose a server and has no room for a new one',
  mesh: 'Full mesh',
  grid: 'Grid',
  tree: 'Tree',
  racks: 'Racks',
  queuedBehindRequest: 'The request is queued. {client} is still waiting for the response to an earlier one.',
  queuedUntilRunning: 'The request is queued until {client} is running again.',
})

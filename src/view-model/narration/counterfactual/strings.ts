import { writeDurabilityTemplates } from '../../../lib/acknowledged-write-status.ts'
import { defineStrings } from '../../../lib/i18n.ts'

/** Sentence templates that compare the current run with the same run without a user edit. */
export const strings = defineStrings('counterfactual', {
  thus: 'so {text}',
  soFar: 'so far {text}',
  quoted: '“{text}”',

  // Acknowledged writes.
  ...writeDurabilityTemplates,
  replaced: '{what} is overwritten by a later write',
  waits: '{what} is not acknowledged yet',
  unacknowledged: '{what} is not acknowledged in time',
  writes: { one: '{number} acknowledged write', other: '{number} acknowledged writes' },

  leads: { one: '{who} is the leader', other: '{who} are leaders' },
  led: { one: '{who} was the leader', other: '{who} were leaders' },
  hasLeaderTitle: { one: '{who} is {title}', other: '{who} are {title}' },
  hadLeaderTitle: { one: '{who} was {title}', other: '{who} were {title}' },
  takesOver: '{who} takes over',
  competingCandidates: '{text}: {who} are competing candidates',

  // Guarantees.
  someGuarantee: 'a guarantee',
  someProperty: 'a property that is not guaranteed',
  quotedProperty: '“{text}” (not guaranteed)',

  fewerServed: {
    one: '{number} fewer of {who}’s requests succeeds',
    other: '{number} fewer of {who}’s requests succeed',
  },
  fewerServedOfAll: { one: '{number} fewer request succeeds', other: '{number} fewer requests succeed' },
  takesLonger: '{request} takes {time} longer',
  takesLess: '{request} completes {time} sooner',

  nothing: 'nothing',

  already: 'that was already the case, so nothing changed',
  noClock: 'nothing changes, because this protocol uses clocks only to measure durations',
  unchanged: 'no node has been affected yet',
  unchangedBecause: 'nothing has changed yet: {why}',
  unchangedToTheEndBecause: 'nothing changed: {why}',
  stillDown: '{node} is down',
  nothingToStore: '{node} has had no new data to store since then',
  nothingToDo: '{node} has been idle since then',
  noTimer: 'none of {node}’s timers has fired since then',
  notCrashed: 'this would matter if {node} crashed',
  quiet: '{node} and {to} have exchanged no messages since then',
  unnoticed: 'no other node has been affected yet',
  unharmed: 'so far the outcome has not improved or worsened',
})

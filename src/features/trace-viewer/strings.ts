import { defineStrings } from '../../lib/i18n.ts'

export const strings = defineStrings('trace', {
  traceOf: 'Trace of {file}',
  eventsOfHosts: { one: '{count} event of {hosts}', other: '{count} events of {hosts}' },
  hosts: { one: '{count} host', other: '{count} hosts' },
  unreadableLines: {
    one: '{file}, line {line}: {why}. Without that line the rest can be looked at.',
    other:
      '{count} lines cannot be read, the first is {file}, line {line}: {why}. Without them the rest can be looked at.',
  },
  skip: { one: 'Leave it out', other: 'Leave them out' },
  linesSkipped: { one: '{count} line left out', other: '{count} lines left out' },
  noReadableLines: '{file} has no line with a vector clock that can be read.',
  skipped: 'Skipped, because no vector clocks were found: {files}',
  eventAt: 'the event of {host} ({place})',
  clockCycle:
    '{file} has impossible vector clocks: {event} and {cause} each include the other in their clocks. Two events cannot each happen before the other. Check how the program updates its clock.',
  clockDecrease:
    '{file} has impossible vector clocks: {event} happens after {cause}, but has a lower count for {host}. A clock must include every count in the clocks of earlier events. Check how the program updates its clock.',
  shownHosts: 'Hosts: {shown} of {count} shown',
  hostsToShow: 'Hosts to show',
  hiddenHosts: 'A dashed line is a causal path through hidden hosts. The counts leave out hidden events.',
  theLink: 'the link',
  reading: 'Reading {file} …',
  patternTooSlow:
    'The pattern in the first line of {file} found no end within {seconds} seconds. A simpler one may do.',
  tooManyRuns:
    '{file} holds {many} runs, and the page opens files of at most {most}. Put the one that you want into a file of its own.',
  tooManyClockEntries:
    '{file} has {counts} counts in its clocks, and the page holds {most}. Look at a part of it: fewer hosts, or fewer events.',
  search: 'Find events',
  found: { one: '{count} event', other: '{count} events' },
  firstOf: 'The first {shown} of {count} events',
  events: 'Events',
  chart: 'What happened where: each host has a lane, causes stand left of their effects',
  eventOf: '{host}: {text}',
  line: 'line {number}',
  lineOf: '{file}, line {number}',
  before: { one: '{count} event may have influenced it', other: '{count} events may have influenced it' },
  after: {
    one: '{count} event may have been influenced by it',
    other: '{count} events may have been influenced by it',
  },
  concurrent: {
    one: '{count} event is concurrent with it',
    other: '{count} events are concurrent with it',
  },
  choose: 'Choose an event, and you see what may have led to it, and what it may have led to.',
  whichRun: '{file} holds {count} runs. Which one do you want to see?',
  save: 'Save for ShiViz',
  makeLink: 'Link to this trace',
  parseFailed: 'Reading {file} broke off: it may need more memory than the browser gives.',
  tooLarge: 'This trace is too large for a link. Save it as a file, and pass that on.',
  backToTheRun: 'Back to the run',
})

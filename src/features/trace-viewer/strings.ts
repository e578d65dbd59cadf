import { defineStrings } from '../../lib/i18n.ts'

export const strings = defineStrings('trace', {
  traceOf: 'Trace of {file}',
  eventsOfHosts: { one: '{count} event on {hosts}', other: '{count} events on {hosts}' },
  hosts: { one: '{count} host', other: '{count} hosts' },
  unreadableLines: {
    one: '{file}, line {line}: {why}. You can skip this line and view the rest.',
    other:
      '{count} lines cannot be read, starting with {file}, line {line}: {why}. You can skip these lines and view the rest.',
  },
  skip: { one: 'Skip this line', other: 'Skip these lines' },
  linesSkipped: { one: '{count} line skipped', other: '{count} lines skipped' },
  noReadableLines: '{file} has no lines with a readable vector clock.',
  skipped: 'Skipped because no vector clocks were found: {files}',
  eventAt: 'the event on {host} ({place})',
  clockCycle:
    '{file} has impossible vector clocks: they imply that {event} and {cause} each happen before the other. Check how the program updates its clock.',
  clockDecrease:
    '{file} has impossible vector clocks: {event} happens after {cause}, but its entry for {host} is lower. No entry may decrease from an event to one that happens after it. Check how the program updates its clock.',
  shownHosts: 'Hosts: {shown} of {count} shown',
  hostsToShow: 'Hosts to show',
  hiddenHosts: 'A dashed line is a causal path through hidden hosts. The counts do not include hidden events.',
  theLink: 'the link',
  reading: 'Reading {file}…',
  patternTooSlow:
    'The regular expression on the first line of {file} timed out after {seconds} seconds. Try a simpler one.',
  tooManyRuns: '{file} contains {count} runs, but the limit is {max}. Put the run you want to view in a separate file.',
  tooManyClockEntries:
    '{file} has {counts} vector clock entries, but the limit is {max}. Reduce the number of hosts or events.',
  search: 'Find events',
  found: { one: '{count} event', other: '{count} events' },
  firstOf: 'First {shown} of {count} events',
  events: 'Events',
  chart: 'Space-time diagram with one lane per host. Causes appear to the left of their effects.',
  eventOf: '{host}: {text}',
  line: 'line {number}',
  lineOf: '{file}, line {number}',
  before: { one: '{count} event happens before this one', other: '{count} events happen before this one' },
  after: {
    one: '{count} event happens after this one',
    other: '{count} events happen after this one',
  },
  concurrent: {
    one: '{count} event is concurrent with this one',
    other: '{count} events are concurrent with this one',
  },
  choose: 'Select an event to see its possible causes and effects.',
  whichRun: '{file} contains {count} runs. Which one do you want to open?',
  save: 'Save for ShiViz',
  makeLink: 'Link to this trace',
  parseFailed: '{file} could not be read. The browser may have run out of memory.',
  tooLarge: 'This trace is too large for a link. Save it as a file and share the file instead.',
  backToTheRun: 'Back to the run',
})

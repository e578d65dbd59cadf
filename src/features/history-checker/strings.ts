import { defineStrings } from '../../lib/i18n.ts'

export const strings = defineStrings('check', {
  // Opening files
  anotherFile: 'Another file …',
  backToRun: 'Back to the run',
  dropHere: 'Drop the file here',
  mixedFileKinds:
    'These {count} files do not go together. Several at once may be histories to check, or the logs of one run with vector clocks; anything else comes alone.',
  supportedFormats:
    'A history to check (a Jepsen log, EDN, JSON), a log with vector clocks (ShiViz), an essay in Markdown, or what was saved from this page: work, a lecture, a scenario, a history. It stays in this browser.',
  reading: 'Reading {file} …',
  tooLarge:
    '{file} has {size} MiB, and the page reads up to {most}. Check it on the command line, as JSON lines with a history in each: npm run -s check -- {file}',
  checkAborted:
    'Checking {file} broke off: it may need more memory than the browser gives. On the command line there is more: npm run -s check -- {file}',
  unreadable:
    'The browser cannot read {file}: it may be a folder, or may have been moved or changed since. Choose it again.',
  skipped: {
    one: 'Skipped {count} file that cannot be read as a history: {files}',
    other: 'Skipped {count} files that cannot be read as histories: {files}',
  },
  checkOf: 'Check of {file}',
  callsOfOneProcess: { one: '{count} call of one process', other: '{count} calls of one process' },
  callsOfProcesses: {
    one: '{count} call of {processes} processes',
    other: '{count} calls of {processes} processes',
  },

  // History list
  histories: 'Histories of the file',
  stop: 'Stop',
  checkProgress: '{judged} of {all} judged …',
  checkStopped: 'Stopped: {judged} of {all} judged',
  historyCount: { one: '{count} history', other: '{count} histories' },
  allAsExpected: {
    one: '{count} history, as the file expects',
    other: '{count} histories, all as the file expects',
  },
  someNotAsExpected: {
    one: '{count} history, {differing} not as the file expects',
    other: '{count} histories, {differing} not as the file expects',
  },
  withViolation: { one: '{count} with a violation', other: '{count} with a violation' },
  withoutViolation: { one: '{count} without', other: '{count} without' },
  notLinearizable: { one: '{count} not linearizable', other: '{count} not linearizable' },
  linearizable: { one: '{count} linearizable', other: '{count} linearizable' },
  undecided: { one: '{count} undecided', other: '{count} undecided' },
  differing: { one: '{count} other than the file says', other: '{count} other than the file says' },
  differs: '≠ file',
  calls: { one: '{count} call', other: '{count} calls' },
  showMore: 'Show more of the {count}',
  isViolated: 'violated',
  holds: 'holds',
  isUndecided: 'undecided',
  notCheckedYet: 'not judged yet',

  // Check options
  model: 'Judged as',
  initialValue: 'At first',
  assumed: 'Assumed, since the file does not say: {what}.',
  assumedModel: 'the {model} model, as {why}',
  assumedInitial: 'at first {value}',
  unwrittenValue: 'a value that no transaction writes',
  skippedLines: {
    one: 'Left out, as nothing is judged by it: line {line}, “{text}”',
    other: 'Left out, as nothing is judged by them: {count} lines, the first is line {line}, “{text}”',
  },
  checkAs: 'Judge it as {model}',
  checkWithInitial: 'Judge it with {value} at first',
  anything: 'anything',
  checking: { one: 'Judging {count} call as {model} …', other: 'Judging {count} calls as {model} …' },

  // Verdict
  undecidedHeadline: 'Undecided',
  noAnomaly: 'No anomaly',
  anomalies: { one: '{count} anomaly', other: '{count} anomalies' },
  isValid: 'Valid by Maelstrom’s rule',
  isInvalid: 'Invalid by Maelstrom’s rule',
  isLinearizable: 'Linearizable',
  isNotLinearizable: 'Not linearizable',
  notLinearizableSince: 'Not linearizable since {when}',
  beforeAll: 'Before all: {why}',

  // Times and processes
  seconds: '{number} s',
  line: 'line {number}',
  event: 'event {number}',
  openSpan: '{start} on',
  span: '{start} to {end}',
  process: 'process {number}',

  // Calls
  callsTitle: 'Calls',
  callsOfHistory: 'Calls of the history',
  onlyFailing: 'Only what fails',
  showCulprit: 'Show the culprit',
  key: 'Key',
  nextKey: 'Next key',
  selectedCall: 'The selected call',
  linesOfFile: 'Lines of the file',
  answered: 'answered',
  failed: 'failed, no effect',
  noAnswer: 'no answer',

  // Evidence
  why: 'Why',
  noProof: 'There is no proof either way.',
  involved: 'The operations involved',
  linearization: 'An order that explains every answer',
  failingPart: {
    one: 'The part that fails by itself: {part} of {count} call',
    other: 'The part that fails by itself: {part} of {count} calls',
  },
  longestOrder: 'The longest order, and why the culprit fits nowhere in it',
  callsBefore: { one: '{count} call before', other: '{count} calls before' },
  culprit: '{call}, the culprit',
  processAndTime: '{process}, {when}',
  ruledOut: 'Ruled out, and with them every stronger level',
  cycle: 'Which transaction must come before which; the list below tells it in words',
  moreAnomalies: { one: '{count} more like it', other: '{count} more like it' },
})

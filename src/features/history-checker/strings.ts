import { defineStrings } from '../../lib/i18n.ts'

export const strings = defineStrings('check', {
  // Input
  history: 'History',
  placeholder: 'Paste a history here, or choose an example.',
  check: 'Check history',
  openFile: 'Open a file…',
  pastedName: 'Pasted history',
  emptyInput: 'There is no history to check. Paste one, or choose an example.',
  outdated: 'You edited the history after this check. Check it again to update the result.',
  examples: 'Examples',
  linearizableExample: 'Concurrent reads',
  staleReadExample: 'Stale read',
  timeoutExample: 'Timed-out write (Jepsen EDN)',
  writeSkewExample: 'Write skew (transactions)',

  // Formats
  definition:
    'A history lists the operations that clients invoked and the responses that they received. It is linearizable if every operation appears to take effect at one instant between its invocation and its response.',
  formats: 'Accepted formats',
  jsonFormat:
    'JSON with one operation per line: the process (p), the function (f), the value written (v) or read (out), and the positions of the invocation (call) and the response (ret) in the order of all events.',
  jepsenFormat:
    'Jepsen histories as EDN, JSON or log lines. Each operation has an :invoke event, followed by :ok, :fail or :info (outcome unknown).',
  otherFormats: 'Histories from Maelstrom, and Porcupine operations or events as JSON.',
  privacy: 'You can also drop files on this page. The check runs in your browser, and nothing is uploaded.',

  // Opening files
  dropHere: 'Drop the file here',
  mixedFileKinds:
    'These {count} files cannot be opened together. Only histories, or the vector-clock logs of one run, can be combined. Open other files one at a time.',
  supportedFormats:
    'You can open a history (Jepsen log, EDN or JSON), a log with vector clocks (ShiViz), a Markdown essay, a challenge, submissions from Moodle or Canvas, or a file saved from Faultline. The file is not uploaded.',
  reading: 'Reading {file}…',
  tooLarge:
    '{file} is {size} MiB, but the limit is {max} MiB. Convert it to JSON Lines with one history per line, then check it on the command line: npm run -s check -- FILE',
  checkAborted:
    'The check of {file} failed. The browser may have run out of memory. Try the command line: npm run -s check -- FILE',
  unreadable:
    'The browser cannot read {file}. It may be a folder, or it may have been moved or changed. Select the file again.',
  skipped: {
    one: 'Skipped {count} file that cannot be read as a history: {files}',
    other: 'Skipped {count} files that cannot be read as histories: {files}',
  },
  checkOf: 'Result: {file}',
  callsOfOneProcess: { one: '{count} operation by 1 process', other: '{count} operations by 1 process' },
  callsOfProcesses: {
    one: '{count} operation by {processes} processes',
    other: '{count} operations by {processes} processes',
  },

  // History list
  histories: 'Histories',
  stop: 'Stop',
  checkProgress: 'Checked {checked} of {all} histories…',
  checkStopped: 'Stopped after {checked} of {all} histories',
  historyCount: { one: '{count} history', other: '{count} histories' },
  allAsExpected: {
    one: '{count} history checked, with the expected result',
    other: '{count} histories, all with the expected result',
  },
  someNotAsExpected: {
    one: '{count} history, {differing} with an unexpected result',
    other: '{count} histories, {differing} with an unexpected result',
  },
  withViolation: { one: '{count} with a violation', other: '{count} with a violation' },
  withoutViolation: { one: '{count} with no violation', other: '{count} with no violation' },
  notLinearizable: { one: '{count} not linearizable', other: '{count} not linearizable' },
  linearizable: { one: '{count} linearizable', other: '{count} linearizable' },
  undecided: { one: '{count} undecided', other: '{count} undecided' },
  differing: { one: '{count} unexpected result', other: '{count} unexpected results' },
  differs: 'unexpected',
  calls: { one: '{count} operation', other: '{count} operations' },
  showMore: 'Show more ({count} in total)',
  isViolated: 'violation found',
  holds: 'no violation',
  isUndecided: 'undecided',
  notCheckedYet: 'not checked yet',

  // Check options
  model: 'Model',
  initialValue: 'Initial value',
  assumedModel: 'The checker assumed the {model} model because {why}.',
  assumedInitial: 'The history specifies no initial value, so the checker assumed {value}.',
  unwrittenValue: 'a value that no transaction writes',
  skippedLines: {
    one: 'Ignored line {line}: “{text}”',
    other: 'Ignored {count} lines, starting with line {line}: “{text}”',
  },
  checkAs: 'Check with the {model} model',
  checkWithInitial: 'Set the initial value to {value}',
  anything: 'any value',
  checking: {
    one: 'Checking {count} operation against the {model} model…',
    other: 'Checking {count} operations against the {model} model…',
  },
  explaining: 'Not linearizable. Looking for an explanation…',

  // Verdict
  undecidedHeadline: 'Undecided',
  noAnomaly: 'No anomalies found',
  anomalies: { one: '{count} anomaly', other: '{count} anomalies' },
  isValid: 'Valid for this Maelstrom workload',
  isInvalid: 'Invalid for this Maelstrom workload',
  isLinearizable: 'Linearizable',
  isNotLinearizable: 'Not linearizable',
  notLinearizableSince: 'Not linearizable at {when}',
  beforeAll: 'If placed first: {why}',

  // Times and processes
  seconds: '{number} s',
  line: 'line {number}',
  event: 'event {number}',
  openSpan: 'from {start}',
  span: '{start} to {end}',
  process: 'process {number}',

  // Operations
  callsTitle: 'Operations',
  callsOfHistory: 'Operations in the history',
  onlyFailing: 'Counterexample only',
  showCulprit: 'Show the failing operation',
  key: 'Key',
  nextKey: 'Next key',
  selectedCall: 'Selected operation',
  linesOfFile: 'Source lines',
  answered: 'completed',
  failed: 'failed without taking effect',
  noAnswer: 'outcome unknown',

  // Evidence
  why: 'Explanation',
  noProof: 'The checker could neither prove nor disprove that this history is linearizable.',
  involved: 'Operations involved',
  linearization: 'A valid linearization',
  failingPart: {
    one: 'Counterexample: {part} of {count} operation',
    other: 'Counterexample: {part} of {count} operations',
  },
  longestOrder: 'The longest valid ordering of operations, and why the failing operation cannot be added to it',
  callsBefore: { one: 'Show {count} earlier operation', other: 'Show earlier operations ({count})' },
  culprit: '{call}, the failing operation',
  processAndTime: '{process}, {when}',
  ruledOut: 'Violated isolation levels (all stronger levels are violated too)',
  cycle: 'Dependency cycle between transactions. The list below describes each dependency.',
  moreAnomalies: { one: 'Show {count} more anomaly of this type', other: 'Show more anomalies of this type ({count})' },
})

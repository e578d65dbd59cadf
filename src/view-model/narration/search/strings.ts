import { defineStrings } from '../../../lib/i18n.ts'

export const strings = defineStrings('found', {
  // Title, question and variant names of the counterexample's scenario.
  chapter: 'of your own',
  withoutRule: 'Without the rule “{rule}”',
  withKnob: 'With “{knob}” set to {value}',
  protocolBroken: '{protocol}, broken',
  question: 'How does “{promise}” break?',
  ruleOn: 'The rule is on',
  knobReverted: '“{knob}” is {value} again',

  // The description of the counterexample and how reproducible it is.
  breaks: { one: '{count} fault breaks “{promise}”.', other: '{count} faults break “{promise}”.' },
  breaksByItself: '“{promise}” breaks without any fault.',
  breaksByOperator: 'What an operator does breaks “{promise}”, without any fault.',
  breaksOnItsNetwork: '“{promise}” breaks without any added fault.',
  randomLoss: 'Its network also loses or copies messages by chance.',
  recurring: '{request}, again and again',
  holdsWithRule: 'With the rule on, the same story does not break it.',
  holdsWithKnob: 'With “{knob}” at {value}, the same story does not break it.',
  allRulesOn: 'All safety rules are on.',
  alsoOff: { one: 'Another rule is off, too: {rules}.', other: 'Other rules are off, too: {rules}.' },
  fromLibrary: 'It comes from scenario {id}, and differs from your run: {differences}.',
  fromDrawn: 'It comes from a setting that was drawn at random, and differs from your run: {differences}.',
  fromOwn: 'It differs from your run: {differences}.',
  ruleIsOn: '“{rule}” is on',
  knobIs: '“{what}” is {value}',
  servers: { one: 'there is {count} server', other: 'there are {count} servers' },
  otherServers: 'the servers are set up otherwise',
  otherClients: 'it has other clients',
  noRandomLoss: 'its network loses and copies nothing by chance',
  otherNetwork: 'it has another network',
  everySeed: 'It also broke in all of {of} other runs, each under another seed of chance.',
  someSeeds: 'It also broke in {count} of {of} other runs, each under another seed of chance.',
  noSeed: 'It takes luck: it broke in none of {of} other runs, each under another seed of chance.',
  shortest: 'This is the shortest story that the search found; a shorter one may exist.',

  // Status messages while no counterexample has been found.
  nothingYet: { one: '{number} run, nothing yet', other: '{number} runs, nothing yet' },
  undecided: 'The search could not check “{title}”. {why}',
  interrupted: 'Something was found, but the search was stopped before it could show it.',
  nothing: {
    one: '{number} run, and nothing found. That does not prove that there is no way.',
    other: '{number} runs, and nothing found. That does not prove that there is no way.',
  },
})

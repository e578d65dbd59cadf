import { expect, test } from 'vitest'
import { loadScenario, scenarioIds } from '../../../content/scenario-registry.ts'
import { loadProtocol } from '../../../content/protocol-registry.ts'
import type { Scenario } from '../../../core/engine/scenario.ts'
import { hintIn, messagesOf } from './hint.ts'
import { readText } from './read.ts'
import { textOf } from './format-json.ts'
import { Run } from '../../../runtime/run.ts'

const e3 = await loadScenario('E3')
const protocol = await loadProtocol(e3.protocol)

/** It can run, and this is said of it: the line, and what is marked there. */
async function hinted(changes: Partial<Scenario>) {
  const text = textOf({ ...e3, endMs: 5000, script: [], ...changes })
  const read = await readText(text)
  if (!('scenario' in read)) throw new Error(read.problem.message)
  const hint = hintIn(text, read.scenario, protocol)
  return hint && [text.slice(hint.from, hint.to), hint.message]
}

const request = { atMs: 100, client: 'c1', op: 'write', key: 'x' }
const calm = { stops: [], beats: [], workload: [] }

test.each<[Partial<Scenario>, string, string]>([
  [
    { workload: [{ ...request, to: 'C1' }] },
    '"to": "C1"',
    'workload[0].to has "C1", a client, which answers nobody; expected "n1", "n2" or "n3".',
  ],
  [
    { workload: [request, { ...request, atMs: 6000 }] },
    '"atMs": 6000',
    'workload[1].atMs has 6000, when the run is over; expected at most 5000, or a later “endMs”.',
  ],
  [
    { workload: [{ ...request, every: 10, untilMs: 50 }] },
    '"untilMs": 50',
    'workload[0].untilMs has 50, so nobody ever asks; expected more than the 100 of “atMs”.',
  ],
  [
    { script: [{ atMs: 7000, do: 'crash', node: 'n1' }] },
    '"atMs": 7000',
    'script[0].atMs has 7000, when the run is over; expected at most 5000, or a later “endMs”.',
  ],
  [
    { script: [{ atMs: 70, do: 'partition', sides: [['n1', 'n2'], []] }] },
    '"sides": [["n1", "n2"], []]',
    'script[0].sides has nodes on one side only, and separates nobody; expected some on two sides or more.',
  ],
  [
    { script: [{ atMs: 70, do: 'cut', from: 'n1', to: 'N1' }] },
    '"to": "N1"',
    'script[0].to has the same node as “from”; expected another one.',
  ],
  [
    { script: [{ atMs: 70, do: 'drop', from: 'n1', to: 'n2', type: 'foo' }] },
    '"type": "foo"',
    expect.stringMatching(/^script\[0\].type has "foo", which nobody ever sends; expected .*"heartbeat"/),
  ],
  [
    { script: [{ atMs: 70, do: 'op', client: 'c1', op: 'write', value: 2 }] },
    '{ "atMs": 70, "do": "op", "client": "c1", "op": "write", "value": 2 }',
    'script[0].key has nothing, so it does not say which key is meant; expected a name, like "x".',
  ],
  [
    { workload: [{ atMs: 100, client: 'c1', op: 'write', value: 2 }] },
    '{ "atMs": 100, "client": "c1", "op": "write", "value": 2 }',
    'workload[0].key has nothing, so it does not say which key is meant; expected a name, like "x".',
  ],
  [
    { stops: [{ when: { note: 'isElected' }, say: 'Who leads?' }] },
    '"note": "isElected"',
    expect.stringMatching(/^stops\[0\].when.note has "isElected", which never comes; expected one of "/),
  ],
  [
    { clients: [{ id: 'c1', at: [300, 200] }] },
    '"at": [300, 200]',
    'clients[0].at has [300,200], which lies off the stage; expected two shares of it, from 0 to 1.',
  ],
])('what will never happen is told with its place and the remedy', async (changes, stretch, message) => {
  expect(await hinted({ ...calm, ...changes })).toEqual([stretch, message])
  expect(await hinted({ ...calm, workload: [request] })).toBeNull()
})

// The last shop of A10 would open only when the others have closed.
test.each(scenarioIds.filter((id) => id !== 'A10'))('in %s everything happens that is written', async (id) => {
  const scenario = await loadScenario(id)
  expect(hintIn(textOf(scenario), scenario, await loadProtocol(scenario.protocol))).toBeNull()
})

const SEEN_US = 2_000_000

const scenarios = await Promise.all(scenarioIds.map(loadScenario))
const ofEach = new Map(scenarios.map((scenario) => [scenario.protocol, scenario]))

test.each<[string, Scenario]>([...ofEach])('%s has all messages that are sent in it', async (_, scenario) => {
  const its = await loadProtocol(scenario.protocol)
  const { timeline, plan } = Run.create(scenario, its)
  timeline.advanceTo(Math.min(SEEN_US, plan.endsAt))
  const sent = timeline.trace.flatMap((event) => (event.kind === 'send' ? event.message.type : []))
  const types = messagesOf(its)
  expect([...new Set(sent)].filter((type) => !types.includes(type))).toEqual([])
  expect(types.filter((type) => /^(?:start|op|.*Timeout)$/.test(type))).toEqual([])
})

test('also one that nobody answers', async () => {
  expect(messagesOf(await loadProtocol('lock-service'))).toContain('wait')
})

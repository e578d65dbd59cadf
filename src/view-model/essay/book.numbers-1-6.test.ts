import { expect, test } from 'vitest'
import {
  checkProseNumbers,
  markPhrasesAsCited,
  measureLibraryScenario,
  formatRoundedInteger,
  formatMsAsSeconds,
  expectedPhraseIf,
  spellOutNumber,
  spellOutNumberCapitalized,
} from './testing/check-prose-numbers.ts'
import type { FigureTestDriver } from './testing/figure-driver.ts'

/** These tests check every number in the prose of chapters 1 to 6 against the simulator or a cited source. */

const slow = { timeout: 120_000 }

test('chapter 1 (Why distribute?): the numbers in the prose match the simulation', slow, async () => {
  const errors = await checkProseNumbers(1, async (figure) => {
    const year = await figure('year')
    const [weeks, day, pair] = [year(), year({ rebuild: 24 }), year({ servers: 'two' })]
    const yearsPerFailure = 100 / weeks.scenarioNumber('knobs.afrPct')
    const boss = await figure('boss')
    const [obeying, electing] = [boss().wait(100), boss({ rule: 'elect' }).wait(100)]
    const destroyed = (times: number): FigureTestDriver =>
      times === 0
        ? electing
        : destroyed(times - 1)
            .perform('destroy')
            .wait(1000)
    const price = await figure('price')
    const sixMs = (work: number): number => price({ work }).count('answeredAfterMs')
    const oneMs = await measureLibraryScenario('A9', 'fixed', 'answeredAfterMs')
    const rounds = price().scenarioNumber('nodes.0.disk.rounds')
    return [
      `about ${spellOutNumber(weeks.scenarioNumber('knobs.afrPct'))} break each year`,
      `one breakdown in ${spellOutNumber(yearsPerFailure)} years`,
      expectedPhraseIf(weeks.count('serviceYears') === 100, 'one year of a hundred shops'),
      `${spellOutNumberCapitalized(weeks.count('failures'))} servers broke`,
      `what had cost ${formatRoundedInteger(weeks.count('downHours'))} hours costs ${formatRoundedInteger(day.count('downHours'))}`,
      `one breakdown in ${formatRoundedInteger((yearsPerFailure * weeks.count('downHours')) / day.count('downHours'))} years`,
      expectedPhraseIf(pair.scenarioNumber('knobs.failoverSeconds') === 30, 'takes over within half a minute'),
      `${spellOutNumberCapitalized(pair.count('failures'))} servers break this year`,
      ...markPhrasesAsCited('the names in the figure', 'App 1', 'App 2', 'Database 1'),
      ...markPhrasesAsCited('the book', 'Chapter 6'),
      ...markPhrasesAsCited('Battle: Los Angeles', 'a film from 2011'),
      expectedPhraseIf(
        obeying.perform('destroy').wait(2100).count('idleHealthyDrones') === 6,
        'After that there are six drones',
      ),
      expectedPhraseIf(
        [1, 2, 3].every((times) => destroyed(times).count('now.leaders') === 1),
        'Within a second there is another',
      ),
      expectedPhraseIf(destroyed(4).wait(5000).count('now.leaders') === 0, 'Once four are gone, nobody takes over.'),
      `${formatRoundedInteger(electing.count('msgsPerSecondCalm'))} messages a second, where ${formatRoundedInteger(obeying.count('msgsPerSecondCalm'))} were enough`,
      `in ${spellOutNumber(rounds)} rounds`,
      `does it in ${formatRoundedInteger(oneMs)} milliseconds`,
      `They take ${formatRoundedInteger(sixMs(10))}.`,
      `takes ${spellOutNumber((6 * 10 * rounds) / oneMs)} times as long`,
      expectedPhraseIf(10 * rounds * 2 === sixMs(10), 'Half of the time'),
      expectedPhraseIf(sixMs(20) === 2 * oneMs, 'At 20 the six draw level with the one'),
      `at 100 they need ${formatMsAsSeconds(sixMs(100))} s where it would need ${formatMsAsSeconds(10 * oneMs)}`,
      ...markPhrasesAsCited(
        'McSherry, Isard and Murray, HotOS 2015',
        'In 2015',
        'with 128 processor cores',
        'needed 249 s',
        'needed 300, and 110 once',
      ),
    ]
  })
  expect(errors).toEqual([])
})

test('chapter 2 (Messages): the numbers in the prose match the simulation', slow, async () => {
  const errors = await checkProseNumbers(2, async (figure) => {
    const letters = await figure('letters')
    const [plain, confirmed] = [letters(), letters({ rule: 'confirmed' })]
    const gapsIf = (lost: string): number => letters({ rule: 'numbered', lost }).count('gapsSeen')
    const silence = (await figure('silence'))()
    const memory = await figure('memory')
    const bill = await figure('bill')
    const [orders, signed] = [bill(), bill({ orders: 'signed' })]
    const { calledAt = 0, returnedAt = 0 } = orders.requests[1] ?? {}
    return [
      expectedPhraseIf(gapsIf('second') === 1, 'Ben gets 1 and 3, and knows that there was a 2'),
      expectedPhraseIf(gapsIf('third') === 0, 'He gets 1 and 2'),
      `it takes ${spellOutNumber(confirmed.count('messages'))} messages instead of ${spellOutNumber(plain.count('messages'))}`,
      `there after ${formatRoundedInteger(plain.count('lastDeliveredAtMs'))} ms and shown after ${formatRoundedInteger(confirmed.count('lastDeliveredAtMs'))}`,
      `buys something for ${formatRoundedInteger(silence.scenarioNumber('workload.0.value'))}`,
      expectedPhraseIf(silence.scenarioNumber('knobs.clientTimeoutMs') === 1000, 'if it hears nothing for a second'),
      expectedPhraseIf(
        memory.where('keeps', (driver) => driver.count('chargesOfOne') === 1)[0] === 1100,
        'Drag it past one second',
      ),
      `${spellOutNumber(orders.requests.length)} times, for ${formatRoundedInteger(orders.scenarioNumber('workload.0.value'))} each`,
      `The second answer takes ${formatRoundedInteger((returnedAt - calledAt) / 1000)} ms`,
      `turns the ${formatRoundedInteger(orders.scenarioNumber('workload.0.value'))} into ${formatRoundedInteger(orders.scenarioNumber('script.5.patch.amount'))}`,
      `has taken ${formatRoundedInteger(orders.count('overpaid'))} too much`,
      `there are now ${spellOutNumber(signed.count('unknown'))} orders`,
      `${spellOutNumberCapitalized(signed.count('charges') - signed.count('ok'))} of them have been paid for`,
      `The six orders took ${formatRoundedInteger(orders.count('messagesSent'))} messages`,
    ]
  })
  expect(errors).toEqual([])
})

/** Returns the probability that two of `count` random picks from `choices` values are equal. */
const collisionProbability = (count: number, choices: number): number =>
  1 - Array.from({ length: count }, (_, i) => (choices - i) / choices).reduce((product, p) => product * p)

test('chapter 3 (Failure): the numbers in the prose match the simulation', slow, async () => {
  const errors = await checkProseNumbers(3, async (figure) => {
    const silent = await figure('silent')
    const idleMs = (work: string): number => silent({ work }).wait(100).perform('kill').wait(8000).count('ownerlessMs')
    const bet = await figure('bet')
    const [enoughMs = 0] = bet.where('patience', (driver) => driver.count('falseSuspicions') === 0)
    const shortTimeout = bet({ patience: 1000 })
    const probing = (await figure('lists'))({ before: 'ask' }).wait(1000).perform('cut').wait(2000)
    const probesPerSecond = (probing.wait(6000).count('probeMsgs') - probing.count('probeMsgs')) / 6
    const hours = await figure('hours')
    const collidingHours = hours.where('hour', (driver) => driver.count('unknown') > 0).length
    const [day, servers] = [hours().scenarioNumber('workload.0.untilMs') / 1000, 7]
    return [
      `lies idle for ${spellOutNumber(idleMs('lent') / 1000)} seconds, where ${spellOutNumber(idleMs('given') / 1000)} were enough`,
      `falls asleep for ${spellOutNumber((shortTimeout.scenarioNumber('script.1.atMs') - shortTimeout.scenarioNumber('script.0.atMs')) / 1000)} seconds`,
      `Give it ${formatMsAsSeconds(enoughMs)} s, and it is spared, but now a real death stays unknown for ${formatMsAsSeconds(bet({ patience: enoughMs }).count('crashDetectedMs'))}`,
      expectedPhraseIf(shortTimeout.scenarioNumber('knobs.beatMs') === 1000, 'exactly the time between two heartbeats'),
      `${formatRoundedInteger(shortTimeout.count('falseSuspicions'))} times in ${spellOutNumber(shortTimeout.scenarioNumber('endMs') / 1000)} seconds`,
      `So ${formatMsAsSeconds(enoughMs)} is right`,
      ...markPhrasesAsCited('GitHub availability this week, 14 September 2012', 'In 2012'),
      ...markPhrasesAsCited('Alquraan et al., OSDI 2018', 'a study of 136 failures', 'in 29 cases out of a hundred'),
      expectedPhraseIf(Math.round(probesPerSecond) === 12, 'a dozen more messages a second'),
      ...markPhrasesAsCited('Gill, Jain and Nagappan, SIGCOMM 2011', '41 network links failed'),
      `${spellOutNumber(collidingHours)} hours at which it meets another, and ${spellOutNumber(day - collidingHours)} at which nobody notices`,
      `has ${day} to choose from, the second has ${day - 1} that are still free, the third ${day - 2}, and the last only ${spellOutNumber(day - servers + 1)}`,
      `On ${formatRoundedInteger(100 * collisionProbability(servers, day))} days out of a hundred`,
      expectedPhraseIf(
        collisionProbability(22, 365) < 0.5 && collisionProbability(23, 365) > 0.5,
        'two people out of 23',
      ),
      `there are ${(servers * (servers - 1)) / 2} pairs`,
    ]
  })
  expect(errors).toEqual([])
})

test('chapter 4 (Time): the numbers in the prose match the simulation', slow, async () => {
  const errors = await checkProseNumbers(4, async (figure) => {
    const harmless = (await figure('dinner')).where('ahead', (driver) => driver.metric('c2.told') === 'eight')
    const fast = (await figure('dinner'))({ ahead: 3000 })
    const answering = (await figure('letters')).where('later', (driver) => driver.count('siblings') === 1)
    const partitioned = (await figure('counting'))().wait(1000)
    const healed = partitioned.perform('mend').wait(2000)
    const doubt = await figure('doubt')
    const [enoughMs] = doubt.where('wait', (driver) => driver.count('ackedLost') === 0)
    return [
      `${spellOutNumberCapitalized((harmless.at(-1) ?? 0) / 1000)} seconds is the limit.`,
      `stamps “seven” with the time ${formatMsAsSeconds(fast.scenarioNumber('workload.0.atMs') + fast.scenarioNumber('script.0.offsetMs'))}`,
      `stamps “eight” with ${formatMsAsSeconds(fast.scenarioNumber('workload.1.atMs'))}`,
      ...markPhrasesAsCited('Lamport, CACM 1978', 'in 1978'),
      expectedPhraseIf(answering[0] === 1000, 'As long as he looks a second after her, or more'),
      `her last note has the number ${partitioned.count('c1.ok')}`,
      `his note gets the number ${partitioned.count('c2.ok')}`,
      expectedPhraseIf(healed.metric('S2.has.dinner') === 'Ana’s', 'Ben’s note is gone'),
      expectedPhraseIf(
        enoughMs === 2 * doubt().scenarioNumber('script.0.offsetMs'),
        `At ${formatRoundedInteger(enoughMs)}, twice the error`,
      ),
      ...markPhrasesAsCited('Corbett et al., OSDI 2012', 'In 2012', 'within 7 ms', 'seldom more than 14'),
    ]
  })
  expect(errors).toEqual([])
})

test('chapter 5 (Leaders and replicas): the numbers in the prose match the simulation', slow, async () => {
  const errors = await checkProseNumbers(5, async (figure) => {
    const worth = await figure('worth')
    const lost = (alone: number): number => worth({ alone }).count('ackedLost')
    const okMs = (on: string): string => formatRoundedInteger(worth({ on }).count('ackLatencyMs'))
    const [tooLate] = (await figure('nothing')).where('notices', (driver) => driver.count('olderGivenBack') === 0)
    return [
      ...markPhrasesAsCited('MongoDB Manual, Rollbacks During Replica Set Failover', '“w: 1”', 'before version 5.0'),
      ...markPhrasesAsCited('GitHub, October 21 post-incident analysis', 'in October 2018', 'for 43 seconds'),
      `types ${spellOutNumber(1000 / worth().scenarioNumber('workload.0.every'))} characters a second`,
      `accepted ${spellOutNumber(lost(1000))} characters`,
      ...markPhrasesAsCited('the book', 'chapter 3'),
      `Make it 0.3 s, and ${spellOutNumber(lost(300))} are lost. Make it 2.9 s, and ${lost(2900)} are`,
      `${okMs('two')} ms for each character instead of ${okMs('one')}`,
      `takes ${formatMsAsSeconds(tooLate)} s or more`,
      ...markPhrasesAsCited('GitLab, Postmortem of database outage of January 31', 'in January 2017'),
    ]
  })
  expect(errors).toEqual([])
})

test('chapter 6 (Consensus): the numbers in the prose match the simulation', slow, async () => {
  const errors = await checkProseNumbers(6, async (figure) => {
    const corridor = await figure('corridor')
    const leading = corridor.where('wait', (driver) => driver.count('now.leaders') === 1).at(-1) ?? 0
    const randomTimeouts = await figure('lots')
    const meanS = (longest: number): string =>
      formatMsAsSeconds(randomTimeouts.overSeeds('mean.leaderlessMs', { longest }), 2)
    const runs = randomTimeouts().snapshot.figure.over ?? 0
    const door = await figure('door')
    const blue = door.where('later', (driver) => driver.metric('c1.told') === 'blue').at(-1) ?? 0
    const liar = await figure('liar')
    return [
      `after ${corridor().scenarioNumber('knobs.electionTimeoutMs.0')} ms they begin to worry`,
      `At ${leading + 1} they still collide, and at ${leading} S2 leads`,
      `A message takes ${corridor().scenarioNumber('network.delayMs.0')} ms`,
      `between ${randomTimeouts().scenarioNumber('knobs.electionTimeoutMs.0')} and`,
      `sums up ${spellOutNumber(runs)}`,
      `It takes about ${meanS(200)} s`,
      expectedPhraseIf(
        randomTimeouts.overSeeds('runs.splitVotes', { longest: 120 }) > runs / 2,
        'below 120 ms, they collide more often than not',
      ),
      `and it takes ${meanS(120)}`,
      `up to 520, they hardly ever collide, but they sit around longer: ${meanS(520)}`,
      ...markPhrasesAsCited('Fischer, Lynch and Paterson, JACM 1985', 'In 1985'),
      `a gap of ${blue + 5} ms he is still too late. With ${blue}, his ticket`,
      ...markPhrasesAsCited('Lamport, The Part-Time Parliament', 'published in 1998'),
      `It takes ${liar({ officers: 'three' }).count('wordsHeard')} messages instead of ${liar().count('wordsHeard')}`,
    ]
  })
  expect(errors).toEqual([])
})

import { expect, test } from 'vitest'
import { accountFor, from, inLibrary, n, s, so, w, W } from './testing/account.ts'
import type { Reader } from './testing/reader.ts'

/** Each number in the prose of the first six chapters, and where it comes from. */

const slow = { timeout: 120_000 }

test('1 · Why distribute?', slow, async () => {
  const faults = await accountFor(1, async (figure) => {
    const year = await figure('year')
    const [weeks, day, pair] = [year(), year({ rebuild: 24 }), year({ servers: 'two' })]
    const yearsPerFailure = 100 / weeks.given('knobs.afrPct')
    const boss = await figure('boss')
    const [obeying, electing] = [boss().waits(100), boss({ rule: 'elect' }).waits(100)]
    const destroyed = (times: number): Reader =>
      times === 0
        ? electing
        : destroyed(times - 1)
            .does('destroy')
            .waits(1000)
    const price = await figure('price')
    const sixMs = (work: number): number => price({ work }).count('answeredAfterMs')
    const oneMs = await inLibrary('A9', 'fixed', 'answeredAfterMs')
    const rounds = price().given('nodes.0.disk.rounds')
    return [
      `about ${w(weeks.given('knobs.afrPct'))} break each year`,
      `one breakdown in ${w(yearsPerFailure)} years`,
      so(weeks.count('serviceYears') === 100, 'one year of a hundred shops'),
      `${W(weeks.count('failures'))} servers broke`,
      `what had cost ${n(weeks.count('downHours'))} hours costs ${n(day.count('downHours'))}`,
      `one breakdown in ${n((yearsPerFailure * weeks.count('downHours')) / day.count('downHours'))} years`,
      so(pair.given('knobs.failoverSeconds') === 30, 'takes over within half a minute'),
      `${W(pair.count('failures'))} servers break this year`,
      ...from('the names in the figure', 'App 1', 'App 2', 'Database 1'),
      ...from('the book', 'Chapter 6'),
      ...from('Battle: Los Angeles', 'a film from 2011'),
      so(obeying.does('destroy').waits(2100).count('idleHealthyDrones') === 6, 'After that there are six drones'),
      so(
        [1, 2, 3].every((times) => destroyed(times).count('now.leaders') === 1),
        'Within a second there is another',
      ),
      so(destroyed(4).waits(5000).count('now.leaders') === 0, 'Once four are gone, nobody takes over.'),
      `${n(electing.count('msgsPerSecondCalm'))} messages a second, where ${n(obeying.count('msgsPerSecondCalm'))} were enough`,
      `in ${w(rounds)} rounds`,
      `does it in ${n(oneMs)} milliseconds`,
      `They take ${n(sixMs(10))}.`,
      `takes ${w((6 * 10 * rounds) / oneMs)} times as long`,
      so(10 * rounds * 2 === sixMs(10), 'Half of the time'),
      so(sixMs(20) === 2 * oneMs, 'At 20 the six draw level with the one'),
      `at 100 they need ${s(sixMs(100))} s where it would need ${s(10 * oneMs)}`,
      ...from(
        'McSherry, Isard and Murray, HotOS 2015',
        'In 2015',
        'with 128 processor cores',
        'needed 249 s',
        'needed 300, and 110 once',
      ),
    ]
  })
  expect(faults).toEqual([])
})

test('2 · Messages', slow, async () => {
  const faults = await accountFor(2, async (figure) => {
    const letters = await figure('letters')
    const [plain, confirmed] = [letters(), letters({ rule: 'confirmed' })]
    const gapsIf = (lost: string): number => letters({ rule: 'numbered', lost }).count('gapsSeen')
    const silence = (await figure('silence'))()
    const memory = await figure('memory')
    const bill = await figure('bill')
    const [orders, signed] = [bill(), bill({ orders: 'signed' })]
    const { calledAt = 0, returnedAt = 0 } = orders.requests[1] ?? {}
    return [
      so(gapsIf('second') === 1, 'Ben gets 1 and 3, and knows that there was a 2'),
      so(gapsIf('third') === 0, 'He gets 1 and 2'),
      `it takes ${w(confirmed.count('messages'))} messages instead of ${w(plain.count('messages'))}`,
      `there after ${n(plain.count('lastDeliveredAtMs'))} ms and shown after ${n(confirmed.count('lastDeliveredAtMs'))}`,
      `buys something for ${n(silence.given('workload.0.value'))}`,
      so(silence.given('knobs.clientTimeoutMs') === 1000, 'if it hears nothing for a second'),
      so(memory.where('keeps', (each) => each.count('chargesOfOne') === 1)[0] === 1100, 'Drag it past one second'),
      `${w(orders.requests.length)} times, for ${n(orders.given('workload.0.value'))} each`,
      `The second answer takes ${n((returnedAt - calledAt) / 1000)} ms`,
      `turns the ${n(orders.given('workload.0.value'))} into ${n(orders.given('script.5.patch.amount'))}`,
      `has taken ${n(orders.count('overpaid'))} too much`,
      `there are now ${w(signed.count('unknown'))} orders`,
      `${W(signed.count('charges') - signed.count('ok'))} of them have been paid for`,
      `The six orders took ${n(orders.count('messagesSent'))} messages`,
    ]
  })
  expect(faults).toEqual([])
})

/** That of so many, each with one of `choices`, two have the same. */
const chanceOfMeeting = (count: number, choices: number): number =>
  1 - Array.from({ length: count }, (_, i) => (choices - i) / choices).reduce((all, each) => all * each)

test('3 · Failure', slow, async () => {
  const faults = await accountFor(3, async (figure) => {
    const silent = await figure('silent')
    const idleMs = (work: string): number => silent({ work }).waits(100).does('kill').waits(8000).count('ownerlessMs')
    const bet = await figure('bet')
    const [enough = 0] = bet.where('patience', (each) => each.count('falseSuspicions') === 0)
    const hasty = bet({ patience: 1000 })
    const probing = (await figure('lists'))({ before: 'ask' }).waits(1000).does('cut').waits(2000)
    const probesASecond = (probing.waits(6000).count('probeMsgs') - probing.count('probeMsgs')) / 6
    const hours = await figure('hours')
    const met = hours.where('hour', (each) => each.count('unknown') > 0).length
    const [day, servers] = [hours().given('workload.0.untilMs') / 1000, 7]
    return [
      `lies idle for ${w(idleMs('lent') / 1000)} seconds, where ${w(idleMs('given') / 1000)} were enough`,
      `falls asleep for ${w((hasty.given('script.1.atMs') - hasty.given('script.0.atMs')) / 1000)} seconds`,
      `Give it ${s(enough)} s, and it is spared, but now a real death stays unknown for ${s(bet({ patience: enough }).count('crashDetectedMs'))}`,
      so(hasty.given('knobs.beatMs') === 1000, 'exactly the time between two heartbeats'),
      `${n(hasty.count('falseSuspicions'))} times in ${w(hasty.given('endMs') / 1000)} seconds`,
      `So ${s(enough)} is right`,
      ...from('GitHub availability this week, 14 September 2012', 'In 2012'),
      ...from('Alquraan et al., OSDI 2018', 'a study of 136 failures', 'in 29 cases out of a hundred'),
      so(Math.round(probesASecond) === 12, 'a dozen more messages a second'),
      ...from('Gill, Jain and Nagappan, SIGCOMM 2011', '41 network links failed'),
      `${w(met)} hours at which it meets another, and ${w(day - met)} at which nobody notices`,
      `has ${day} to choose from, the second has ${day - 1} that are still free, the third ${day - 2}, and the last only ${w(day - servers + 1)}`,
      `On ${n(100 * chanceOfMeeting(servers, day))} days out of a hundred`,
      so(chanceOfMeeting(22, 365) < 0.5 && chanceOfMeeting(23, 365) > 0.5, 'two people out of 23'),
      `there are ${(servers * (servers - 1)) / 2} pairs`,
    ]
  })
  expect(faults).toEqual([])
})

test('4 · Time', slow, async () => {
  const faults = await accountFor(4, async (figure) => {
    const harmless = (await figure('dinner')).where('ahead', (each) => each.reads('c2.told') === 'eight')
    const fast = (await figure('dinner'))({ ahead: 3000 })
    const answering = (await figure('letters')).where('later', (each) => each.count('siblings') === 1)
    const apart = (await figure('counting'))().waits(1000)
    const mended = apart.does('mend').waits(2000)
    const doubt = await figure('doubt')
    const [enough] = doubt.where('wait', (each) => each.count('ackedLost') === 0)
    return [
      `${W((harmless.at(-1) ?? 0) / 1000)} seconds is the limit.`,
      `stamps “seven” with the time ${s(fast.given('workload.0.atMs') + fast.given('script.0.offsetMs'))}`,
      `stamps “eight” with ${s(fast.given('workload.1.atMs'))}`,
      ...from('Lamport, CACM 1978', 'in 1978'),
      so(answering[0] === 1000, 'As long as he looks a second after her, or more'),
      `her last note has the number ${apart.count('c1.ok')}`,
      `his note gets the number ${apart.count('c2.ok')}`,
      so(mended.reads('S2.has.dinner') === 'Ana’s', 'Ben’s note is gone'),
      so(enough === 2 * doubt().given('script.0.offsetMs'), `At ${n(enough)}, twice the error`),
      ...from('Corbett et al., OSDI 2012', 'In 2012', 'within 7 ms', 'seldom more than 14'),
    ]
  })
  expect(faults).toEqual([])
})

test('5 · Leaders and replicas', slow, async () => {
  const faults = await accountFor(5, async (figure) => {
    const worth = await figure('worth')
    const lost = (alone: number): number => worth({ alone }).count('ackedLost')
    const okMs = (on: string): string => n(worth({ on }).count('ackLatencyMs'))
    const [tooLate] = (await figure('nothing')).where('notices', (each) => each.count('olderGivenBack') === 0)
    return [
      ...from('MongoDB Manual, Rollbacks During Replica Set Failover', '“w: 1”', 'before version 5.0'),
      ...from('GitHub, October 21 post-incident analysis', 'in October 2018', 'for 43 seconds'),
      `types ${w(1000 / worth().given('workload.0.every'))} characters a second`,
      `accepted ${w(lost(1000))} characters`,
      ...from('the book', 'chapter 3'),
      `Make it 0.3 s, and ${w(lost(300))} are lost. Make it 2.9 s, and ${lost(2900)} are`,
      `${okMs('two')} ms for each character instead of ${okMs('one')}`,
      `takes ${s(tooLate)} s or more`,
      ...from('GitLab, Postmortem of database outage of January 31', 'in January 2017'),
    ]
  })
  expect(faults).toEqual([])
})

test('6 · Consensus', slow, async () => {
  const faults = await accountFor(6, async (figure) => {
    const corridor = await figure('corridor')
    const leading = corridor.where('wait', (each) => each.count('now.leaders') === 1).at(-1) ?? 0
    const lots = await figure('lots')
    const meanS = (longest: number): string => s(lots.over('mean.leaderlessMs', { longest }), 2)
    const runs = lots().seen.figure.over ?? 0
    const door = await figure('door')
    const blue = door.where('later', (each) => each.reads('c1.told') === 'blue').at(-1) ?? 0
    const liar = await figure('liar')
    return [
      `after ${corridor().given('knobs.electionTimeoutMs.0')} ms they begin to worry`,
      `At ${leading + 1} they still collide, and at ${leading} S2 leads`,
      `A message takes ${corridor().given('network.delayMs.0')} ms`,
      `between ${lots().given('knobs.electionTimeoutMs.0')} and`,
      `sums up ${w(runs)}`,
      `It takes about ${meanS(200)} s`,
      so(lots.over('runs.splitVotes', { longest: 120 }) > runs / 2, 'below 120 ms, they collide more often than not'),
      `and it takes ${meanS(120)}`,
      `up to 520, they hardly ever collide, but they sit around longer: ${meanS(520)}`,
      ...from('Fischer, Lynch and Paterson, JACM 1985', 'In 1985'),
      `a gap of ${blue + 5} ms he is still too late. With ${blue}, his ticket`,
      ...from('Lamport, The Part-Time Parliament', 'published in 1998'),
      `It takes ${liar({ officers: 'three' }).count('wordsHeard')} messages instead of ${liar().count('wordsHeard')}`,
    ]
  })
  expect(faults).toEqual([])
})

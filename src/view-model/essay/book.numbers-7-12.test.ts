import { expect, test } from 'vitest'
import { accountFor, from, inLibrary, n, s, so, w, W } from './testing/account.ts'
import type { Reader } from './testing/reader.ts'

/** Each number in the prose of the last six chapters, and where it comes from. */

const slow = { timeout: 120_000 }

const KM_A_MS_IN_GLASS = 200

test('7 · Copies without a leader', slow, async () => {
  const faults = await accountFor(7, async (figure) => {
    const told = (await figure('rumour'))({ tell: 'all' }).waits(1000)
    const continents = await figure('continents')
    const [fresh = 0] = continents.where('later', (each) => each.reads('c2.told') === 'barn')
    const askingTwoMs = continents({ asks: 'two' }).count('readLatencyMs')
    const guests = (await figure('guests'))()
    const chairs = await figure('chairs')
    const all = chairs({ keeps: 'each' }).count('leastCount')
    return [
      `arrived ${told.count('gossipEntries')} times`,
      `his answer after ${n(continents().count('readLatencyMs'))} ms`,
      `waits ${fresh} ms or more`,
      `${n(fresh * KM_A_MS_IN_GLASS)} kilometres`,
      so(
        continents.where('later', (each) => each.reads('c2.told') !== 'barn', { asks: 'two' }).length === 0,
        'However soon he looks',
      ),
      `It takes ${askingTwoMs} ms`,
      `will need ${s(100 * askingTwoMs)} seconds`,
      `invites ${w(guests.count('c1.ok'))} people`,
      so(guests.count('ok') === 100, `Of a hundred guests, ${100 - guests.count('ackedLost')} are left`),
      ...from('DeCandia et al., SOSP 2007', 'in 2007'),
      `${W(all - chairs().count('mostCount'))} chairs are gone`,
      `${w(all)} chairs`,
      ...from('the story', 'a barn for fifty people'),
    ]
  })
  expect(faults).toEqual([])
})

test('8 · Consistency against availability', slow, async () => {
  const faults = await accountFor(8, async (figure) => {
    const patience = await figure('patience')
    const [tooLong] = patience.where('down', (each) => each.reads('c3.heard') === 'failed')
    const fifty = await figure('fifty')
    const [asked, answered] = [fifty().requests.length, fifty().count('ok')]
    const promise = await figure('promise')
    const money = promise({ what: 'money' })
    const amounts = money.requests.flatMap(({ op }) => (typeof op.value === 'number' ? [op] : []))
    const paid = amounts.map(({ value }) => Number(value))
    const held = amounts.reduce((sum, { op, value }) => sum + (op === 'increment' ? Number(value) : 0), 0)
    const [tickets, twice] = await Promise.all(['ok', 'oversold'].map((id) => inLibrary('H2', undefined, id)))
    return [
      so(tooLong === patience().given('knobs.quorumTimeoutMs'), 'Keep the line down for as long as C will wait'),
      `it is ${await inLibrary('A13', 'fixed', 'readLatencyMs')} ms`,
      so((await inLibrary('A13', 'ana-waits', 'readLatencyMs')) === 1, 'has his answer in a millisecond'),
      `Ana waits for ${await inLibrary('A13', 'ana-waits', 'ackLatencyMs')}`,
      `${W(asked)} questions are asked`,
      `${W(answered)} go to the larger side`,
      `the other ${w(answered)} questions`,
      `${W(fifty({ asks: 'all' }).count('ok'))} answers out of ${w(asked)}`,
      `the photo has ${w(promise().count('leastCount'))}`,
      `An account holds ${held}, which was paid in as ${paid[0]}, ${paid[1]} and ${paid[2]}`,
      `asks for ${Math.abs(Number(amounts.at(-1)?.value))}`,
      `sees ${held}, and pays`,
      `the result is minus ${-money.count('leastCount')}`,
      `${w(tickets)} tickets for ${w((tickets ?? 0) - (twice ?? 0))} seats`,
      `for ${w(asked - answered)} question in ${w(asked)}`,
    ]
  })
  expect(faults).toEqual([])
})

/** The values that the first transaction of a client has read, in order. */
const readBy = ({ requests }: Reader, client: string): readonly number[] =>
  [requests.find((each) => each.client === client)?.value]
    .flat()
    .flatMap((step) => (Array.isArray(step) && step[0] === 'read' ? [Number(step[2])] : []))

test('9 · Transactions', slow, async () => {
  const faults = await accountFor(9, async (figure) => {
    const likes = await figure('likes')
    const [before = 0] = readBy(likes(), 'c2')
    const [apart = 0] = likes.where('later', (each) => each.count('total') === before + 2)
    const coins = await figure('coins')
    const [safe, till, safeAgain] = readBy(coins(), 'c1')
    const banks = await figure('banks')
    const [decided = 0] = banks.where('dies', (each) => each.count('total') < 2000, { bank: 'quit' })
    const sent = 2000 - banks({ bank: 'quit', dies: decided }).count('total')
    return [
      `The photo has ${w(likes().count('total'))}`,
      `had read ${w(before)}, and ${w(before)} plus one is ${w(before + 1)}`,
      `At ${s(apart)} s or more, his phone reads Ana’s ${w(readBy(likes({ later: apart }), 'c2')[0])}, and there are ${w(before + 2)}`,
      `Ben’s ${w(before + 1)} arrives`,
      `has ${w(coins().count('total'))} coins, ${w(safe)} in the safe and ${w(readBy(coins(), 'c2')[0])} in the till`,
      `She finds ${w(coins().count('seenTotal'))}`,
      `and ${w(till)} in the till when she looked`,
      `it has ${w(safeAgain)}`,
      `Ana finds ${w(coins({ sees: 'moment' }).count('seenTotal'))}`,
      ...from('the release notes of PostgreSQL 9.1', 'until 2011'),
      `Ana sends ${sent}`,
      `a little later, at ${s(decided)} s`,
      `has paid out the ${sent}`,
    ]
  })
  expect(faults).toEqual([])
})

test('10 · One real design', slow, async () => {
  const faults = await accountFor(10, async (figure) => {
    const prices = await figure('prices')
    const [asked, calm] = [prices(), prices({ list: 'copied' })]
    const { workload = [] } = asked.seen.run.plan.scenario
    const together = {
      knobs: { partitions: 1 },
      nodes: 1,
      workload: workload.map((each) => ({ ...each, to: 'n1' })),
    }
    const single = (await figure('prices', { change: together, places: {}, upright: {} }))()
    const waitMs = (reader: Reader): number => reader.count('c1.longestWaitMs.order')
    const [rolled, atB] = (await figure('dice'))().requests.map(({ value }) => String(value))
    const plug = await figure('plug')
    const okMs = (log: string): number => plug({ log }).count('ackLatencyMs')
    const losing = (least: number): number =>
      plug.where('pull', (each) => each.count('ackedLost') >= least, { log: 'after' }).length
    return [
      `the sixth person waits for ${(await figure('seats'))({ turns: 'single' }).count('longestWaitMs')}`,
      ...from('Harizopoulos et al., SIGMOD 2008', 'in 2008'),
      `each seat after ${waitMs(calm)} ms, and in two seconds the four get ${calm.count('ok')} orders done`,
      so(waitMs(asked) > 10 * waitMs(calm), 'more than ten times as long'),
      `get ${asked.count('ok')} calls done, where a single server would do ${single.count('ok')}`,
      `as long as ${w(asked.given('network.delayMs.0') / asked.given('knobs.callMs'))} orders`,
      so(Math.round((10 * prices({ every: 1000 }).count('ok')) / calm.count('ok')) === 6, 'still lose nearly half'),
      ...from('the first figure', 'seat 1 is Ana’s'),
      `Ana is told ${rolled}`,
      `believes in ${atB}`,
      ...from('VoltDB, pull request 6750', 'Since about 2020'),
      `${w(plug().count('ackedLost'))} sales are gone`,
      so(losing(2) > 0 && losing(3) === 0, 'up to two sales'),
      `takes ${okMs('before')} ms instead of ${okMs('none')}`,
    ]
  })
  expect(faults).toEqual([])
})

/** Mean response time of an M/M/k queue (Erlang C), with 100 ms of work per job. `load` is each server's utilization. */
function queueingMs(servers: number, load: number): number {
  let blocking = 1
  for (let k = 1; k <= servers; k++) blocking = (servers * load * blocking) / (k + servers * load * blocking)
  const waitChance = blocking / (1 - load * (1 - blocking))
  return 100 + (100 * waitChance) / (servers * (1 - load))
}

test('11 · Scale', slow, async () => {
  const faults = await accountFor(11, async (figure) => {
    const lines = await figure('lines')
    const orderMs = (jobs: number, line = 'own'): number => lines({ jobs, line }).count('answeredAfterMs')
    const [calm, busy, busier] = [orderMs(2), orderMs(8), orderMs(9)]
    const shelves = await figure('shelves')
    const moved = (count: number, rule: string): string => n(shelves({ shelves: count, rule }).count('movedShare'))
    const staying = Array.from({ length: 12 }, (_, i) => i).filter((i) => i % 3 === i % 4)
    const last = await figure('last')
    const sumS = (patience: number): string => w(last({ patience }).count('answeredAfterMs') / 1000)
    const partsOf = ({ seen }: Reader, type: string, untilMs = Infinity): number =>
      seen.run.timeline.trace.filter(
        (event) =>
          event.kind === 'send' &&
          event.message.type === type &&
          event.at <= untilMs * 1000 &&
          [event.birth.from, event.birth.to].some((id) => id.startsWith('w')),
      ).length
    const till = await figure('till')
    return [
      ...from('Beaver et al., OSDI 2010', 'In 2010'),
      `An order takes ${n(busy)} ms on average`,
      `${n(lines().count('besideIdlePct'))} orders out of a hundred`,
      `now take ${n(orderMs(8, 'shared'))} ms`,
      `from 8 to 9. That is just one more a second, and an order takes ${n(busier)} ms`,
      `predicts ${n(queueingMs(1, 0.8))} ms and ${n(queueingMs(4, 0.8))} ms`,
      `100 ms ÷ 0.1, or ${n(queueingMs(1, 0.9))} ms`,
      `1/(n + 1), which gives ${100 / (3 + 1)} % and ${(100 / (11 + 1)).toFixed(1)} %`,
      so(busier - busy > busy - calm, 'more waiting than all the steps before it'),
      so(Math.round(Number(moved(3, 'remainder')) / 25) === 3, 'Three quarters of the baskets'),
      so(staying.join() === '0,1,2', 'from 0 to 11, and divide each by 3, then by 4. Only 0, 1 and 2'),
      `With eleven servers it is ${moved(11, 'remainder')} %`,
      `With three servers ${moved(3, 'ring')} % of the baskets move, with eleven ${moved(11, 'ring')} %`,
      `split into ${w(partsOf(last(), 'call', 5000))} parts`,
      `After four seconds ${w(partsOf(last(), 'answer', 4200))} parts are done`,
      `At 5 s Ben has his sum after ${sumS(5000)}. At 2 s he has it after ${sumS(2000)}`,
      `${W(partsOf(last({ patience: 2000 }), 'call'))} parts were begun`,
      `Dana waits for ${w(till().count('c4.longestWaitMs') / 1000)} seconds`,
      so(till({ report: 'pieces' }).count('longestWaitMs') === 250, 'more than a quarter of a second'),
      ...from('the setting `reports` of the partitioned store', 'into twenty pieces', 'at twenty different moments'),
      ...from('chapter 9', 'the thirty coins'),
    ]
  })
  expect(faults).toEqual([])
})

test('12 · Living with it', slow, async () => {
  const faults = await accountFor(12, async (figure) => {
    const flaky = await figure('test')
    const wrong = (pause: number): number => flaky({ pause }).count('staleReads')
    const [green = 0] = flaky.where('pause', (each) => each.count('staleReads') === 0)
    const tries = flaky({ asks: 'same' }).count('c1.ok.read')
    const [lying] = (await figure('logs')).where('fast', (each) => Number(each.reads('overlapByClocksMs')) > 0)
    const operator = await figure('operator')
    const [weekMin, careMin] = [40 * 60, operator().given('nodes.0.disk.workMs')]
    const servers = (5 * weekMin) / operator().given('workload.0.every')
    const weeks = operator().given('workload.5.atMs') / weekMin
    return [
      `waits for ${flaky().given('workload.1.atMs') - flaky().given('workload.0.atMs') - flaky().count('ackLatencyMs')} ms`,
      so(flaky({ asks: 'same' }).count('staleReads') === 0, `${w(tries)} times out of ${w(tries)}`),
      `It is wrong ${wrong(20)} times`,
      so(2 * wrong(100) === tries, 'At 100 it is wrong half of the time'),
      so(wrong(180) === 1, 'At 180 it is wrong once'),
      `At ${green} all is green`,
      `may take ${flaky().given('network.delayMs.1')} ms`,
      `takes ${n(await inLibrary('L1', 'fixed', 'readLatencyMs'))} ms instead of ${n(flaky().count('readLatencyMs'))}`,
      ...from('Yuan et al., OSDI 2014', 'In 2014', '198 failures'),
      `an error of ${s(lying)} s or more`,
      `Now there are ${servers}`,
      `${W(weeks)} weeks go well`,
      `more than ${w(Math.floor(operator().count('longestWaitMs') / 480))} days`,
      `she waits ${n(operator({ care: careMin - 1 }).count('longestWaitMs'))} minutes`,
      `${W(careMin)} minutes for each of ${servers} servers makes ${n(careMin * servers)} minutes a week, and a working week of forty hours has ${n(weekMin)}`,
      `By now it is ${n(weeks * (careMin * servers - weekMin))}`,
      ...from('the book', 'twelve chapters'),
    ]
  })
  expect(faults).toEqual([])
})

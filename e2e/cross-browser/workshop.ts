import { createProgramScenario } from '../../src/core/sandbox/testing/program-scenario.ts'
import corpus from '../../src/runtime/share-link/corpus.json' with { type: 'json' }
import { linkOf } from '../clusters.ts'
import type { Visitor } from './visitor.ts'
import { expectSameRun, open, until } from './walk.ts'

/** The first rung breaks, is mended by typing, and holds. */
export async function writeAProgram(visitor: Visitor, address: string): Promise<void> {
  await open(visitor, `${address}?workshop=1`)
  await until(visitor, () => document.body.innerText.includes('Shortest story'))
  // Below the last line. Of two handlers for one request, the later one counts.
  await visitor.click('//*[@class="program-text"]')
  await visitor.type(";serve('echo', (request) => reply(request, request.value))")
  await until(visitor, () => document.body.innerText.includes('It holds'))
}

/**
 * Each server goes a little further with each event, until it is too far: in work, in calls, in data, in memory, in brackets. The checksum
 * tells at which event that was, so an engine that counts otherwise, or whose own stack ends first, has another one.
 */
const toTheEdge = `state = { n: 0 }
const down = (n) => n && 1 + down(n - 1)
const nested = (n) => { let all = []; while (n--) all = [all]; return all }
const tries = {
  n1: (n) => Array(Math.round(100000 * 1.05 ** n)).includes(1),
  n2: (n) => down(10 * n),
  n3: (n) => send(me, 'deep', { all: n < 9 ? nested(n) : nested(9999) }),
  n4: (n) => new ArrayBuffer(n * 300000),
  n5: (n) => JSON.parse('['.repeat(50 * n) + ']'.repeat(50 * n)),
}
on('deep', () => {})
every('further', 10, () => { tries[me](++state.n) })`

const links = [
  ...corpus.filter(({ name }) => name.startsWith('a program')).map(({ link }) => link),
  linkOf(createProgramScenario(toTheEdge, { nodes: 5 }), 0),
]

export async function openPrograms(visitor: Visitor, address: string): Promise<void> {
  for (const link of links) {
    await open(visitor, `${address}${link}`)
    await until(visitor, () => document.querySelector('.program-text') !== null)
    await expectSameRun(visitor)
  }
}

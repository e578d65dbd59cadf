import { expect, test } from 'vitest'
import { toProgramFields } from '#engine/simulator/program/user-program.ts'
import type { CodingChallenge } from '#challenges/levels/challenge.ts'
import { codingChallenges } from '#challenges/levels/registry.ts'
import { loadProtocolFor } from '#protocols/catalog/protocol-registry.ts'
import { generateAndGradeRun } from './grade.ts'

const redirectsToFirstServer = `disk = { data: {} }
const handleRequest = (request) => {
  if (me !== 'n1') return refuse(request, 'n1')
  if (request.op === 'read') return reply(request, disk.data[request.key])
  disk.data[request.key] = request.value
  reply(request)
}
serve('read', handleRequest)
serve('write', handleRequest)`

test('a majority that redirects every request to one isolated server is not available', async () => {
  const protocol = await loadProtocolFor(toProgramFields(redirectsToFirstServer))
  const { violation } = generateAndGradeRun(codingChallenges[6] as CodingChallenge, protocol, 1)
  expect(violation).toMatchObject({ check: 'enough-answered', why: expect.stringContaining('answered only by n1') })
})

test('a server must answer a read of its broadcast values itself', async () => {
  const program = `state = { values: [] }
serve('broadcast', (request) => {
  if (me !== 'n1') return refuse(request, 'n1')
  state.values.push(request.value)
  reply(request)
})
serve('read', (request) => (me === 'n1' ? reply(request, state.values) : refuse(request, 'n1')))`
  const protocol = await loadProtocolFor(toProgramFields(program))
  const { violation } = generateAndGradeRun(codingChallenges[3] as CodingChallenge, protocol, 1)
  expect(violation).toMatchObject({ check: 'enough-answered', why: expect.stringContaining('n1 instead of') })
})

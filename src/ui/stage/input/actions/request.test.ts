import { describe, expect, test } from 'vitest'
import { loadScenario } from '../../../../content/scenario-registry.ts'
import { loadProtocol } from '../../../../content/protocol-registry.ts'
import { describeIntervention as describeLine } from '../../../../view-model/scene/intervention-labels.ts'
import { Run } from '../../../../runtime/run.ts'
import { actionsFor } from '../actions.ts'
import { answerTo, choicesLeft, fill, type Action, type Answers } from './action.ts'

/** The menu of a node, as its scenario has it then. */
async function menuOf(scenario: string, node: string, atMs: number) {
  const told = await loadScenario(scenario)
  const run = Run.create(told, await loadProtocol(told.protocol))
  run.timeline.advanceTo(atMs * 1000)
  const world = run.timeline.worldAt(run.timeline.momentAt(atMs * 1000))
  const actions = actionsFor({ kind: 'node', id: node }, world, run.plan)
  const say = (action: Action, answers: Answers = {}) => describeLine({ ...fill(action, answers), atMs }, run.plan)
  return { say, get: (op: string) => actions.find(({ id }) => id === `op-${op}`) }
}

const asked = (action: Action | undefined, name: string) => {
  const field = action?.form?.find((each) => each.name === name)
  if (!action || !field || !('choices' in field)) throw new Error(`No choice of ${name}`)
  return { action, field, names: field.choices.map(({ label }) => label) }
}

describe('who is named in a request', () => {
  test('is chosen by name from those that can join, and from those that can leave', async () => {
    const before = await menuOf('K3', 'keeper', 50)
    const joins = asked(before.get('join'), 'key')
    expect(joins.names).toEqual(['S4'])
    expect(fill(joins.action, {})).toMatchObject({ op: 'join', key: 'd4' })
    expect(before.say(joins.action)).toBe('Keeper: let S4 join')
    expect(asked(before.get('leave'), 'key').names).toEqual(['S1', 'S2', 'S3'])
    expect((await menuOf('K3', 'keeper', 400)).get('join')).toBeUndefined()
  })

  test('only the server that does it is asked to', async () => {
    const { get } = await menuOf('K3', 'd1', 50)
    expect([get('join'), get('leave'), get('remap')]).toEqual([undefined, undefined, undefined])
  })

  test('can be several, ticked as they are now', async () => {
    const { get, say } = await menuOf('E1', 'n1', 1000)
    const standbys = asked(get('reconfigure'), 'value')
    expect(standbys.names).not.toContain('S1')
    expect(standbys.field.value).toEqual(standbys.field.choices.map(({ value }) => value))
    expect(fill(standbys.action, { value: ['n2'] })).toMatchObject({ value: ['n2'] })
    expect(say(standbys.action, { value: ['n2'] })).toMatch(/: let sync wait for [A-Z]/)
  })

  test('can be two: who pays, and who is paid', async () => {
    const transfer = asked((await menuOf('I6', 'c1', 100)).get('transfer'), 'key')
    expect(transfer.field.choices[0]).toMatchObject({ value: 'n2>n3' })
    expect(transfer.names.every((name) => / → /.test(name))).toBe(true)
  })

  test('is never the one that is asked, whoever that becomes', async () => {
    const { action, field } = asked((await menuOf('C2', 'c1', 100)).get('ask'), 'key')
    expect(fill(action, {})).toMatchObject({ to: 'A', key: 'B' })
    const answers = { to: 'B', key: 'B' }
    expect(answerTo(field, answers)).toBe('A')
    expect(field.kind === 'choice' && choicesLeft(field, answers)).not.toContainEqual(
      expect.objectContaining({ value: 'B' }),
    )
    expect(fill(action, answers)).toMatchObject({ to: 'B', key: 'A' })
  })
})

test('what is asked about is what the others ask about, also before they do', async () => {
  const edit = (await menuOf('E11', 'c2', 0)).get('edit')
  expect(edit?.form?.[0]).toMatchObject({ name: 'key', value: 'file' })
})

test('what is written is not put where others append: nobody would see it there', async () => {
  const { get } = await menuOf('F2', 'c1', 1000)
  const keyOf = (op: string) => get(op)?.form?.find(({ name }) => name === 'key')
  expect([keyOf('append'), keyOf('write')]).toMatchObject([{ value: 'list' }, { value: 'x' }])
})

describe('who is asked', () => {
  const fieldsOf = (action: Action | undefined) => action?.form?.map(({ name }) => name)

  test('is chosen from those that the client has a link to', async () => {
    const { get } = await menuOf('A4', 'c1', 100)
    expect(asked(get('ask'), 'to').field.choices.map(({ value }) => value)).toEqual(['', 'app1', 'app2'])
  })

  test('needs no choice where there is only one, which is not the first server', async () => {
    const count = (await menuOf('D11', 'c2', 100)).get('count')
    expect(count).toMatchObject({ line: { client: 'c2', to: 'n2' } })
    expect(fieldsOf(count)).toBeUndefined()
    expect(fieldsOf((await menuOf('D11', 'n2', 100)).get('count'))).toBeUndefined()
    expect((await menuOf('D11', 'n3', 100)).get('count')).toBeUndefined()
  })

  test('is not offered where clients choose by themselves', async () => {
    expect(fieldsOf((await menuOf('E11', 'c2', 100)).get('edit'))).toEqual(['key', 'value'])
    expect((await menuOf('E11', 'n2', 100)).get('edit')).toBeUndefined()
  })
})

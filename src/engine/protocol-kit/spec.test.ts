import { expect, test } from 'vitest'
import { defineSpec, labelMessage, message } from './spec.ts'

const spec = defineSpec({ messages: { reply: message('REPLY') } })

test.for<[string, object]>([
  ['REPLY(1, ts: 2, by: n1)', { round: 1, copy: { ts: 2, by: 'n1' } }],
  ['REPLY({ts: 2}, 1)', { copy: { ts: 2 }, round: 1 }],
  ['REPLY(n1, n2,n3)', { leader: { id: 'n1', $actor: true }, peers: [{ id: 'n2', $actor: true }, 'n3'] }],
])('a message has the label %s', ([text, fields]) => {
  expect(labelMessage(spec, { type: 'reply', ...fields })?.text).toBe(text)
})

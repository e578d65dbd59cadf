import {
  defineMessageCards,
  getServerRows,
  type Notation,
  type Pseudocode,
  type PseudocodeHandledEvent,
  type StateTableDefinition,
  type StateTableInput,
  type TableColumn,
} from '#kit'
import { formatSet, getSchedule, type Config, type Message, type NoteName, type On, type State } from '../protocol.ts'

type Step = PseudocodeHandledEvent<State, On<'values'>>

const text = `
at the start, W := {input}                  @ on:start do:awaitNextRound show:input
when round r begins                         @ do:flood show:round
  send VALUES(r, W) to all others           @ show:sent
  they arrive within round r                @ rule:synchronous-rounds
on VALUES(r, V)                             @ do:merge | do:keep | do:discard
  if round r is in progress                 @ holds:do:merge show:messageRound
    W := W ∪ V                              @ show:united
  if it has not begun, keep V until then    @ do:keep
  if it is over, discard V                  @ do:discard
when round r ends                           @ do:endRound
  if r is the last round                    @ line:isLast
    which is round f + 1, not round f       @ rule:f-plus-one-rounds only:!rounds
    decide min(W)                           @ show:decision

## Outside the model
after a restart, take no part               @ do:abstain
`

export const pseudocode: Pseudocode<NoteName, typeof text> = {
  model: ({ f, roundMs }: Config) => ({
    timing: `synchronous rounds of ${roundMs} ms`,
    links: 'reliable; every message arrives within its round',
    failures: `crash-stop; at most f = ${f} nodes, each of which may reach only some nodes in its last round`,
  }),
  text,
  values: {
    input: ({ after }: Step) => `the input is ${after.input}`,
    round: ({ after }: Step) => `r is ${after.round}`,
    sent: ({ before }: Step) => `W is ${formatSet(before.known)}`,
    messageRound: ({ event }: Step) => `r is ${event.message.round}`,
    united: ({ before, after, event }: Step) =>
      `${formatSet(before.known)} ∪ ${formatSet(event.message.values)} = ${formatSet(after.known)}`,
    decision: ({ after }: Step) => `min ${formatSet(after.known)} = ${after.decision}`,
  },
}

const getRoundColumn = (round: number): TableColumn<State> => [
  String(round),
  ({ history, known, round: current, hasCrashed }) => {
    const values = history[round - 1] ?? (round === current ? known : undefined)
    const status = hasCrashed ? 'out' : round > history.length ? 'open' : 'plain'
    return values ? { text: values.join(' '), status } : null
  },
]

export const stateTables: StateTableDefinition = {
  tables({ servers, config }: StateTableInput<State, Config>) {
    const length = Math.max(getSchedule(config).count, ...servers.map(({ context }) => context.history.length))
    const rows = getServerRows(servers, [
      ['input', ({ input }) => String(input)],
      ...Array.from({ length }, (_, i) => getRoundColumn(i + 1)),
      [
        'decision',
        ({ decision: v }, { byzantine }) => (v === null || byzantine ? null : { text: `${v}`, status: 'confirmed' }),
      ],
    ])
    return [{ title: 'W in each round', ...rows, legend: { open: 'round in progress', out: 'lost in the crash' } }]
  },
  messageFields: defineMessageCards<Message>({ values: ({ round, values }) => ({ round, W: formatSet(values) }) }),
  messageCost({ servers: { length: n }, config }: StateTableInput<State, Config>, { formula }: Notation) {
    const { count } = getSchedule(config)
    const total = formula(`${count === config.f + 1 ? '(f + 1)' : count}·n(n − 1)`, count * n * (n - 1))
    return {
      per: 'per run',
      byType: { values: total },
      total,
      footnote: 'Without crashes. If a node crashes while sending, all its messages of that round count as sent.',
    }
  },
}

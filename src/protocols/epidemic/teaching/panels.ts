import {
  defineMessageCards,
  type Pseudocode,
  type PseudocodeHandledEvent,
  type StateTable,
  type StateTableCell,
  type StateTableDefinition,
  type StateTableInput,
} from '#kit'
import {
  formatNames,
  type Config,
  type HotRumor,
  type Message,
  type NoteName,
  type On,
  type State,
} from '../protocol.ts'

/** Follows §1.4 of Demers et al. 1987. */
const text = `
# Spreading
on a new update at this site                 @ on:op | on:request
  if it is unknown here                      @ line:isUnknown
    store it, become infective for it
  if a client sent it, reply OK              @ send:response
every cycle                                  @ on:cycleTimeout routine
  for each rumor it was infective for        @ line:wasInfective routine only:!losesInterest=never
    if a recipient needed it                 @ line:wasNeeded show:needed only:feedback
      counter := 0                           @ only:losesInterest=counter
      stay infective                         @ only:losesInterest=coin
    if there is feedback, but no recipient needed it   @ line:wasNeedless show:needless only:feedback
      counter += 1                           @ only:losesInterest=counter
      if counter ≥ k, become removed         @ line:counter only:losesInterest=counter
      with probability 1/k, become removed   @ line:coin only:losesInterest=coin
    counter += 1                             @ only:!feedback only:losesInterest=counter
    if counter ≥ k, become removed           @ line:counter only:!feedback only:losesInterest=counter
    with probability 1/k, become removed     @ line:coin only:!feedback only:losesInterest=coin
  stay infective forever (a simple epidemic; the paper’s rumor mongering has a stopping rule)   @ line:wasInfective routine only:losesInterest=never
  if infective                               @ send:share routine only:exchange=push
    pick a random neighbor                   @ show:partner routine
    push the rumors to it                    @ show:sentRumors routine
  pull from a random neighbor                @ send:pull show:partner routine only:exchange=pull
on pull, if infective, send the rumors       @ on:pull send:share show:sentRumors routine only:exchange=pull

# Receiving
on rumors from another site                  @ on:share routine
  if a rumor is unknown here                 @ line:isUnknown
    store it
    become infective for it
    spread it from the next cycle on
  reply which rumors were needed: those that are new here in this cycle   @ send:feedback routine only:feedback
on feedback, keep it for the next cycle      @ do:onFeedback show:feedback routine only:feedback
on start, load the known rumors, as removed  @ on:start routine
`

type Step<Type = string> = PseudocodeHandledEvent<State, On<Type>>

/** Lists the rumors that a site spreads in a cycle, or only those with this feedback. */
function formatRumors({ hot }: State, wanted?: HotRumor['feedback']): string {
  const rumors = hot.filter(({ isNew, feedback }) => !isNew && (!wanted || feedback === wanted))
  return formatNames(rumors.map(({ name }) => name))
}

const values = {
  needed: ({ before }: Step) => formatRumors(before, 'needed'),
  needless: ({ before }: Step) => formatRumors(before, 'needless'),
  partner: ({ before, effects }: Step) =>
    effects
      .flatMap((effect) =>
        effect.type === 'send' ? `${effect.params.to} (neighbors: ${before.members.length - 1})` : [],
      )
      .join(),
  sentRumors: ({ after }: Step) => formatRumors(after),
  feedback: ({ event: { message } }: Step<'feedback'>) => `needed: ${formatNames(message.needed) || 'none'}`,
}

export const pseudocode: Pseudocode<NoteName, typeof text> = {
  model: () => ({
    timing: 'asynchronous; each site runs periodic cycles',
    links: 'may lose, duplicate and reorder messages',
    failures: 'crash-recovery; a restarted site keeps its rumors but no longer spreads them',
  }),
  text,
  values,
}

const MAX_RUMORS = 12

function getRumorCell({ disk, hot }: State, name: string, config: Config): StateTableCell {
  const rumor = hot.find((other) => other.name === name)
  if (!rumor) return disk.known.includes(name) ? { text: 'R', status: 'confirmed' } : { text: 'S', status: 'empty' }
  return {
    text: 'I',
    status: 'open',
    ...(config.losesInterest === 'counter' && { detail: `${rumor.counter} of ${config.k}` }),
  }
}

function getRumorTable({ servers, config }: StateTableInput<State, Config>): StateTable {
  // Sites learn rumors in different orders, so sort them by name. Shorter names come first: r9 precedes r10.
  const names = [...new Set(servers.flatMap(({ context }) => context.disk.known.slice(-MAX_RUMORS)))]
    .toSorted((a, b) => a.length - b.length || (a < b ? -1 : 1))
    .slice(-MAX_RUMORS)
  const newest = names.at(-1)
  const reached = servers.filter(({ context }) => context.disk.known.includes(newest ?? '')).length
  return {
    title: 'Rumors',
    columns: [...names.map((label) => ({ label, isSeries: true as const })), { label: 'neighbors' }, { label: 'sent' }],
    rows: servers.map(({ id, up, context }) => ({
      label: id,
      cells: [
        ...names.map((name) => getRumorCell(context, name, config)),
        String(context.members.length - 1),
        up === 'down' ? '–' : String(context.sentCount),
      ],
    })),
    legend: { empty: 'susceptible', open: 'infective', confirmed: 'removed' },
    footnote:
      newest === undefined
        ? 'No site has a rumor yet.'
        : `${newest} has reached ${reached} of ${servers.length} sites.`,
  }
}

const formatField = (names: readonly string[]): string => formatNames(names, 8) || 'none'

export const stateTables: StateTableDefinition = {
  tables: (input: StateTableInput<State, Config>) => [getRumorTable(input)],
  messageFields: defineMessageCards<Message>({
    share: ({ names }) => ({ rumors: formatField(names) }),
    feedback: ({ needed, needless }) => ({ needed: formatField(needed), 'already known': formatField(needless) }),
  }),
}

import {
  getNotesEmittedInStep,
  type Pseudocode,
  type PseudocodeHandledEvent,
  type StateTableDefinition,
  type StateTableInput,
} from '#kit'
import {
  countFailedMachines,
  formatDuration,
  getOutages,
  getServices,
  isServiceUp,
  type NoteName,
  type State,
} from '../rack.ts'

/** The failure and repair model of Gray 1985, for services with one active machine and optional spares. */
const text = `
# Failures
on first start, for each machine                  @ do:createServices
  draw a lifetime with mean 1 / AFR
when the active machine fails                     @ line:activeFails
  the service is down; start the repair           @ line:repair
  if a spare works, start a failover              @ line:hasSpare
  otherwise also repair the spares that failed undetected   @ line:repairSpares
when a spare fails                                @ line:spareFails
  detect the failure, start the repair            @ line:repair rule:spares-are-watched
  if no machine works, cancel the failover        @ note:losesAll

# Recovery
when a failover completes                         @ note:hasMoved show:service
  a working spare becomes active, the service is up
when a repair completes                           @ note:isBack | note:spareIsBack show:service
  draw a new lifetime for the machine
  if the service is down, run it there and cancel any failover   @ note:isBack
  otherwise the machine is a spare                @ note:spareIsBack

## Other events
on a request, pick a random service               @ on:request
  respond if it is up                             @ line:isUp
when the rack restarts, resume from disk          @ do:resume
`

export const pseudocode: Pseudocode<NoteName, typeof text> = {
  model: () => ({
    timing: 'synchronous; one simulated second is one day',
    links: 'not modeled between machines',
    failures: 'independent crashes with exponential lifetimes; a repaired machine is as good as new',
  }),
  text,
  values: {
    service: (step: PseudocodeHandledEvent<unknown, unknown, NoteName>) =>
      `service ${getNotesEmittedInStep(step, 'hasMoved', 'isBack', 'spareIsBack')[0]?.['service']}`,
  },
}

function getCells(rack: State): readonly string[] {
  const services = getServices(rack)
  if (services.length === 0) return ['–', '–', '–', '–']
  const last = getOutages(rack).at(-1)
  const duration = !last ? '–' : last.until === null ? 'ongoing' : formatDuration(last.until - last.from)
  return [
    `${services.filter(isServiceUp).length} of ${services.length}`,
    String(countFailedMachines(rack)),
    String(last?.nth ?? 0),
    duration,
  ]
}

export const stateTables: StateTableDefinition = {
  tables: ({ servers }: StateTableInput<State>) => [
    {
      title: 'Services and their outages',
      columns: ['up', 'failed', 'outages', 'latest'].map((label) => ({ label })),
      rows: servers.map(({ id, context, up }) => ({
        label: id,
        cells: up === 'down' ? ['–', ...getCells(context).slice(1)] : getCells(context),
      })),
      footnote: '“up” counts services, “failed” counts machines, and “latest” is the length of the latest outage.',
    },
  ],
}

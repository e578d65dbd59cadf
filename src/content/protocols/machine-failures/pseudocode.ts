import type {
  Pseudocode,
  PseudocodeLineEvaluation,
  PseudocodeHandledEvent,
} from '../../../core/engine/pseudocode-types.ts'
import { getNotesEmittedInStep } from '../../../core/protocol-kit/read-step-effects.ts'
import { getRackServices, type RackState } from './definitions.ts'

/** The failure and repair model of Gray 1985, for services with one active machine and optional spares. */
const text = `
# Failures
on first start, for each machine                  @ on:start eval:isFirstStart
  draw a lifetime with mean 1 / AFR
when the active machine fails                     @ note:goesDown | note:moves | note:losesAll eval:activeFails
  the service is down; start the repair           @ eval:repairTime
  if a spare works, start a failover              @ eval:hasSpare
  otherwise repair the failed spares too          @ note:losesAll eval:foundFailedSpares
when a spare fails                                @ note:spareBreaks | note:spareBreaksUnseen | note:losesAll eval:spareFails
  detect the failure, start the repair            @ eval:repairTime rule:spares-are-watched
  if no machine works, cancel the failover        @ note:losesAll

# Recovery
when a failover completes                         @ note:hasMoved eval:service
  the spare is active, the service is up
when a repair completes                           @ note:isBack | note:spareIsBack eval:service
  draw a new lifetime for the machine
  if the service is down, run it there            @ note:isBack
  otherwise the machine is a spare                @ note:spareIsBack

## Other events
on a request, pick a random service               @ on:request
  respond if it is up                             @ eval:isUp
when the rack restarts, resume from disk          @ on:start eval:isRestart
`

type Step = PseudocodeHandledEvent<RackState>

const NOTES = ['goesDown', 'moves', 'losesAll', 'spareBreaks', 'spareBreaksUnseen', 'hasMoved', 'isBack', 'spareIsBack']

/** Returns the service that changed in this step, with the numbers from the step's note. */
function getChange(step: Step) {
  const [values = {}] = getNotesEmittedInStep(step, ...NOTES)
  const number = Number(values['service'])
  const [before, after] = [step.before, step.after].map((rack) => getRackServices(rack)[number - 1])
  const hasActiveFailed = before?.machines[before.runsOn]?.works === true && !after?.machines[before.runsOn]?.works
  return { number, before, after, hasActiveFailed, days: Number(values['days']), hours: Number(values['hours']) }
}

const describeFailure = (step: Step, isActive: boolean) => {
  const { number, hasActiveFailed, days } = getChange(step)
  return hasActiveFailed === isActive && `service ${number}, after ${days} ${days === 1 ? 'day' : 'days'}`
}

const evaluators = {
  isFirstStart: ({ before }: Step) => before.disk === null,
  isRestart: ({ before }: Step) => before.disk !== null,
  activeFails: (step: Step) => describeFailure(step, true),
  spareFails: (step: Step) => describeFailure(step, false),
  repairTime(step: Step) {
    const { hours } = getChange(step)
    return `the repair takes ${hours > 0 ? hours : 'less than 0.1'} h`
  },
  hasSpare(step: Step): PseudocodeLineEvaluation {
    const machines = getChange(step).after?.machines ?? []
    if (machines.length === 1) return [false, 'the service has no spare']
    return [
      step.has('note:moves'),
      `working spares: ${machines.filter(({ works }) => works).length} of ${machines.length - 1}`,
    ]
  },
  foundFailedSpares: (step: Step) => getChange(step).before?.machines.some(({ dueAt }) => dueAt === null),
  service: (step: Step) => `service ${getChange(step).number}`,
  isUp: ({ has }: Step): PseudocodeLineEvaluation => [
    has('send:response'),
    `the service is ${has('send:response') ? 'up' : 'down'}`,
  ],
}

export const pseudocode: Pseudocode = {
  model: () => ({
    timing: 'synchronous; one simulated second is one day',
    links: 'not modeled between machines',
    failures: 'independent crashes with exponential lifetimes; a repaired machine is as good as new',
  }),
  text,
  evaluators,
}

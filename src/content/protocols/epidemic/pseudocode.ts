import type {
  Pseudocode,
  PseudocodeLineEvaluation,
  PseudocodeHandledEvent,
} from '../../../core/engine/pseudocode-types.ts'
import type { EpidemicEventOf, EpidemicInputEvent, EpidemicSiteState, HotRumour } from './definitions.ts'

/** Follows §1.4 of Demers et al. 1987. */
const text = `
# Spreading
on a new update at this site                 @ on:op | on:request
  if it is unknown here                      @ eval:isInjectionNew
    store it, become infective for it
every cycle                                  @ on:cycleTimeout routine
  for each rumor it was infective for        @ eval:hasOldRumors routine only:!losesInterest=never
    if a recipient needed it                 @ eval:wasNeeded only:feedback
      counter := 0                           @ only:losesInterest=counter
      stay infective                         @ only:losesInterest=coin
    if all recipients already knew it        @ eval:wasNeedless only:feedback
      counter += 1                           @ only:losesInterest=counter
      if counter ≥ k, become removed         @ eval:counterIsFull only:losesInterest=counter
      with probability 1/k, become removed   @ eval:coinSaysStop only:losesInterest=coin
    counter += 1                             @ only:!feedback only:losesInterest=counter
    if counter ≥ k, become removed           @ eval:counterIsFull only:!feedback only:losesInterest=counter
    with probability 1/k, become removed     @ eval:coinSaysStop only:!feedback only:losesInterest=coin
  stay infective forever (a simple epidemic; the paper’s rumor mongering has a stopping rule)   @ eval:hasOldRumors routine only:losesInterest=never
  if infective                               @ send:share routine only:exchange=push
    pick a random neighbor                   @ eval:partner routine
    push the rumors to it                    @ eval:sentRumors routine
  pull from a random neighbor                @ send:pull eval:partner routine only:exchange=pull
on pull, if infective, send the rumors       @ on:pull send:share eval:sentRumors routine only:exchange=pull

# Receiving
on rumors from another site                  @ on:share routine
  if a rumor is unknown here                 @ eval:isRumorNew
    store it
    become infective for it
    spread it from the next cycle on
  reply which rumors were needed             @ send:feedback routine only:feedback
on feedback, keep it for the next cycle      @ do:handleRumourFeedback eval:feedback routine only:feedback
on start, load the known rumors, as removed  @ on:start routine
`

type Step<Type extends EpidemicInputEvent['type'] = EpidemicInputEvent['type']> = PseudocodeHandledEvent<
  EpidemicSiteState,
  EpidemicEventOf<Type>
>

const formatNames = (names: readonly string[]): string =>
  names.length > 4 ? `${names.length} rumors` : names.join(', ')
const formatRumors = (rumors: readonly HotRumour[]): string => formatNames(rumors.map(({ name }) => name))

const getOldRumors = ({ before }: Step): readonly HotRumour[] => before.hot.filter(({ isNew }) => !isNew)

/** Returns the rumors to which the stopping rule applies in this cycle. */
const getUnneededRumors = (step: Step): readonly HotRumour[] =>
  getOldRumors(step).filter(({ feedback }) => !step.event.config.feedback || feedback === 'needless')

const getRemovedRumors = ({ before, after }: Step): readonly HotRumour[] =>
  before.hot.filter(({ name }) => !after.hot.some((rumor) => rumor.name === name))

function describeLearning({ before, after }: Step, received: readonly string[]): PseudocodeLineEvaluation {
  const learned = after.disk.known.slice(before.disk.known.length)
  return learned.length > 0
    ? [true, `new: ${formatNames(learned)}`]
    : [false, `already known: ${formatNames(received)}`]
}

const evaluators = {
  isInjectionNew: (step: Step<'op' | 'request'>) =>
    describeLearning(step, [(step.event.type === 'op' ? step.event.op.key : step.event.message.key) ?? 'news']),
  isRumorNew: (step: Step<'share'>) => describeLearning(step, step.event.message.names),
  hasOldRumors: (step: Step) => getOldRumors(step).length > 0,
  wasNeeded: (step: Step) => formatRumors(getOldRumors(step).filter(({ feedback }) => feedback === 'needed')) || false,
  wasNeedless: (step: Step) => formatRumors(getUnneededRumors(step)) || false,
  counterIsFull(step: Step): PseudocodeLineEvaluation {
    const [removed] = getRemovedRumors(step)
    const rumor = removed ?? getUnneededRumors(step)[0]
    return (
      rumor && [removed !== undefined, `${rumor.name}: counter is ${rumor.counter + 1}, k is ${step.event.config.k}`]
    )
  },
  coinSaysStop(step: Step): PseudocodeLineEvaluation {
    const removed = getRemovedRumors(step)
    const rumors = formatRumors(removed.length > 0 ? removed : getUnneededRumors(step))
    return [removed.length > 0, `${rumors}: k is ${step.event.config.k}`]
  },
  partner: ({ before, effects }: Step) =>
    effects
      .flatMap((effect) =>
        effect.type === 'send' ? `${effect.params.to} (neighbors: ${before.members.length - 1})` : [],
      )
      .join(),
  sentRumors: ({ after }: Step) => formatRumors(after.hot.filter(({ isNew }) => !isNew)),
  feedback: ({ event: { message } }: Step<'feedback'>) => `needed: ${formatNames(message.needed) || 'none'}`,
}

export const pseudocode: Pseudocode = {
  model: () => ({
    timing: 'asynchronous; each site runs periodic cycles',
    links: 'may lose, duplicate and reorder messages',
    failures: 'crash-recovery; a restarted site keeps its rumors but no longer spreads them',
  }),
  text,
  evaluators,
}

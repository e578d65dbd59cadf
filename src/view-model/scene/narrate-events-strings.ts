import type { RunPlan } from '../../core/engine/run-plan.ts'
import { defineStrings } from '../../lib/i18n.ts'

/** UI strings that narrate a run, one sentence per trace event. */
export const strings = defineStrings('narrate', {
  starts: '{node} starts.',
  restarts: '{node} restarts from the state on its disk.',
  sends: '{from} sends {message} to {to}.',
  receives: '{to} receives {message} from {from}.',
  timerFires: '{node}’s {timer} timer fires.',
  timerForced: '{node}’s {timer} timer is triggered manually.',
  clientRequest: '{node} makes a request: {request}.',
  operatorRequest: 'An operator sends {node} a command: {request}.',
  nodeOperation: '{node} starts an operation: {request}.',
  stepsForward: '{node} sets its clock forward by {time}.',
  stepsBack: '{node} sets its clock back by {time}.',
  slewsForward: '{node} speeds up its clock to gain {time}.',
  slewsBack: '{node} slows down its clock to lose {time}.',
  endsSlew: '{node} stops slewing its clock.',
  invalidMessage: '{node} crashes after receiving an invalid message that no correct server would send.',
  byzantineLie: '{node} is Byzantine and sends {messages}.',
  byzantineTurn: '{node} is Byzantine. A correct server would now send {messages}.',
  byzantineSilence: '{node} is Byzantine and does not send {messages}.',
  outOfDisk: '{node}’s disk is full, so {node} stops rather than acknowledge data that it cannot store.',
  notStored: '{node}’s disk is full, so {node} cannot store the update and ignores the event.',

  isWiped: '{node}’s disk is wiped, and {node} restarts with no data.',
  isWipedDown: '{node} is down, and now its disk is wiped too.',
  resumes: '{node} resumes and immediately handles any waiting messages and timers.',
  crashTogether: '{nodes} crash at the same time. Only the data on their disks survives.',
  restartTogether: '{nodes} are restarted.',
  wipeTogether: '{nodes} lose their disks at the same time.',
  pauseTogether: '{nodes} are paused. Their messages and timers wait until they resume.',
  resumeTogether: '{nodes} resume.',
  partition: 'The network is partitioned: {sides}.',
  onOneSide: '{side} on one side',
  onTheOther: '{side} on the other',
  onAnother: '{side} on another',
  cutOneWay: 'Messages from {from} to {to} are now blocked.',
  cut: 'The link between {from} and {to} is cut.',

  // Undelivered messages.
  blocked: 'A network fault blocks {message} from {from} to {to}. {from} is not notified.',
  lost: '{message} from {from} to {to} is lost at random.',
  dropped: '{message} from {from} to {to} is dropped in flight.',
  lostInCrash: '{from} crashed while sending, so {to} does not get {message}.',
  refused: '{to} is down, so {message} from {from} is lost.',

  rolledBack: '{client}’s transaction is rolled back and has no effect.',
  rejected: '{client}’s request {request} is rejected and has no effect.',
  failed: '{client}’s request {request} fails and has no effect.',
  unknown: '{client} does not know whether {request} took effect.',
  noResponse: '{client} gets no response to {request}.',
})

/** A recording shows only what a process wrote, so its sentences claim nothing about the process's state. */
const recordingStrings = {
  ...strings,
  ...defineStrings('narrateRecording', {
    restarts: '{node} restarts as a new process.',
    resumes: '{node} resumes.',
    rolledBack: '{client} gets an error for a transaction.',
    rejected: '{client}’s request {request} is rejected.',
    failed: '{client}’s request {request} fails.',
  }),
}

export const getEventNarrationStrings = ({ protocol }: RunPlan) => (protocol.tape ? recordingStrings : strings)

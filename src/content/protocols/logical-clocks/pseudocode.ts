import type {
  Pseudocode,
  PseudocodeLineEvaluation,
  PseudocodeHandledEvent,
} from '../../../core/engine/pseudocode-types.ts'
import { getNotesEmittedInStep } from '../../../core/protocol-kit/read-step-effects.ts'
import { getLatestProcessCheckpoint } from './checkpoints.ts'
import {
  PROCESS_EVENT_NOTE_NAMES,
  type LogicalClocksConfig,
  type LogicalClocksEventOf,
  type LogicalClocksNodeState,
} from './definitions.ts'
import { formatProcessVectorClock, showsLogicalTimestamps } from './timestamps.ts'

const L = 'only:clock=lamport,both,hidden'
const V = 'only:clock=vector,both,hidden'

/** The clock lines follow Lamport's rules IR1 and IR2, and their counterparts for vectors. */
const text = `
# Events at process i
on a local event                        @ note:local | note:localTimed eval:event
  L := L + 1                            @ eval:lamport ${L}
  V[i] := V[i] + 1                      @ eval:vector ${V}
on a request to send to process j       @ note:sends | note:sendsTimed | note:noReceiver
  L := L + 1                            @ send:msg eval:lamport ${L}
  V[i] := V[i] + 1                      @ send:msg eval:vector ${V}
  send MSG(L) to j                      @ send:msg only:clock=lamport
  send MSG(V) to j                      @ send:msg only:clock=vector
  send MSG(L, V) to j                   @ send:msg only:clock=both,hidden
  send MSG to j                         @ send:msg only:clock=none
on receiving a message m                @ on:msg
  if m’s send was undone, discard m and stop   @ note:discards only:!checkpointing=off
  if m carries a newer checkpoint number, first treat m as a marker   @ note:joinsCheckpoint only:checkpointing=coordinated
  L := max(L, m.L)                      @ !note:discards eval:mergedLamport rule:merge-on-receive ${L}
  L := L + 1                            @ !note:discards eval:lamport only:receiveTicks ${L}
  for all k: V[k] := max(V[k], m.V[k])  @ !note:discards eval:mergedVector rule:merge-on-receive ${V}
  V[i] := V[i] + 1                      @ !note:discards eval:vector only:receiveTicks ${V}
  deliver m                             @ eval:event

# Checkpoints and recovery
on a request for a checkpoint           @ note:checkpoints | note:startsCheckpoint only:!checkpointing=off
  save the state as checkpoint k + 1    @ eval:checkpoint
  send MARKER(k + 1) to all others      @ only:checkpointing=coordinated
on MARKER(k)                            @ on:marker only:checkpointing=coordinated
  if k > the latest checkpoint number   @ eval:isNewCheckpoint
    save the state as checkpoint k      @ eval:checkpoint
    send MARKER(k) to all others
on a restart after a crash              @ note:restores only:!checkpointing=off
  restore the latest checkpoint         @ eval:restored
  send ROLLBACK(undone events) to all others
on ROLLBACK(undone events) from j       @ on:rollback only:!checkpointing=off
  if it has received a message that j sent in an undone event (an orphan)   @ eval:hasOrphan
    restore the latest checkpoint before that receive   @ eval:restored rule:roll-back-orphans
    send ROLLBACK(undone events) to all others          @ note:rollsBack
  otherwise, if j has restarted, repeat any earlier ROLLBACK to j   @ !note:rollsBack send:rollback

## Without checkpointing
on a request for a checkpoint, ignore it   @ note:checkpointingOff only:checkpointing=off
`

type Step = PseudocodeHandledEvent<LogicalClocksNodeState, LogicalClocksEventOf<'msg'>>

/** Returns `values`, unless the timestamps are hidden for practice. */
const unlessHidden = ({ after }: Step, values: string): PseudocodeLineEvaluation =>
  !showsLogicalTimestamps(after) || values

const evaluators = {
  event(step: Step) {
    const [note] = getNotesEmittedInStep(step, ...PROCESS_EVENT_NOTE_NAMES)
    return note && `event ${note['event']}`
  },
  lamport: (step: Step) => unlessHidden(step, `L = ${step.after.disk.lamport}`),
  vector: (step: Step) => unlessHidden(step, `V = ${formatProcessVectorClock(step.after.disk.vector)}`),
  mergedLamport(step: Step) {
    const [own, received] = [step.before.disk.lamport, step.event.message.lamport ?? 0]
    return unlessHidden(step, `max(${own}, ${received}) = ${Math.max(own, received)}`)
  },
  mergedVector(step: Step) {
    const [own, received] = [step.before.disk.vector, step.event.message.vector ?? []]
    const merged = own.map((entry, i) => Math.max(entry, received[i] ?? 0))
    return unlessHidden(
      step,
      `max(${formatProcessVectorClock(own)}, ${formatProcessVectorClock(received)}) = ${formatProcessVectorClock(merged)}`,
    )
  },
  checkpoint: ({ after }: Step) => `C${getLatestProcessCheckpoint(after.disk).number}`,
  isNewCheckpoint: ({ before, event, has }: Step): PseudocodeLineEvaluation => [
    has('note:joinsCheckpoint'),
    `k = ${event.message.checkpoint}, and the latest is ${getLatestProcessCheckpoint(before.disk).number}`,
  ],
  restored(step: Step) {
    const [note] = getNotesEmittedInStep(step, 'restores', 'rollsBack')
    return note && `${note['restored']}; this undoes ${note['events']}`
  },
  hasOrphan(step: Step): PseudocodeLineEvaluation {
    const [note] = getNotesEmittedInStep(step, 'rollsBack', 'keepsOrphan')
    return note ? [true, `${note['message']} is an orphan`] : [false, `no message from ${step.event.from} is an orphan`]
  },
}

export const pseudocode: Pseudocode = {
  model: ({ checkpointing, clock }: LogicalClocksConfig) => ({
    timing: 'asynchronous',
    ...(checkpointing === 'off'
      ? { links: 'lose, duplicate and reorder messages', failures: 'crash-recovery; the clock is stored on disk' }
      : {
          links: 'reliable between running processes; may reorder messages',
          failures: `crash-recovery; a process restarts from its latest checkpoint${clock === 'none' ? '' : ', but its clock is stored on disk and never rolls back'}`,
        }),
  }),
  text,
  evaluators,
}

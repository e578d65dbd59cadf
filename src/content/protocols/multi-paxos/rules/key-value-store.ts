import { multiPaxosSpec } from '../definitions.ts'
import { getPaxosSlot, type KeyValueCommand } from '../log.ts'
import { executeChosenSlots, type ApplySlotValue } from './acceptor.ts'
import { advancePaxosLog } from './proposer.ts'
import { defineMultiPaxosAction } from './step-builder.ts'

/** A key-value store on one Multi-Paxos log. Reads also go through the log, so a stale leader cannot answer them. */

const { note, send } = multiPaxosSpec

export const queuePaxosCommand = defineMultiPaxosAction<'request'>((step, { from: client, message }) => {
  const { id, session, serial, op, key = 'x', value = null } = message
  if (op !== 'write' && op !== 'read') {
    step.emit(send(client, { type: 'response', id, outcome: 'failed' }))
    return
  }
  const { queue, proposals, log, nextSlot: slot, firstUnchosen: open } = step.server
  const queued = queue.find((other): other is KeyValueCommand => 'session' in other && other.session === session)
  if (queued && queued.serial >= serial) return
  if (proposals.some((proposal) => getPaxosSlot(log, proposal.slot)?.value.id === id)) return
  const command: KeyValueCommand = { kind: op, id, client, session, serial, key, value }
  // A client has one request open at a time, so it has given up on its earlier one.
  step.update({ queue: [...queue.filter((other) => other !== queued), command] })
  const { alpha } = step.config
  if (slot >= open + alpha) step.emit(note('windowFull', { open, alpha, slot }))
})

const applyCommand =
  (isLeader: boolean): ApplySlotValue =>
  (step, command, slot) => {
    if (!('session' in command)) return true
    const { kind, id, client, session, serial, key, value } = command
    const { registers, sessions } = step.server.store
    const previous = sessions[session]
    const isNew = !previous || serial > previous.serial
    const stored = Object.hasOwn(registers, key) ? (registers[key] ?? null) : null
    const latest = isNew ? { serial, result: stored } : previous
    if (isNew) {
      const store = {
        registers: kind === 'write' ? { ...registers, [key]: value } : registers,
        sessions: client === null ? sessions : { ...sessions, [session]: latest },
      }
      step.update({ store })
    } else step.emit(note('skipsRepeated', { client: client ?? session, slot }, isLeader ? 'significant' : 'routine'))
    if (isLeader && client !== null && latest.serial === serial)
      step.emit(send(client, { type: 'response', id, outcome: 'ok', ...(kind === 'read' && { value: latest.result }) }))
    return isNew
  }

const [applyAsFollower, applyAsLeader] = [applyCommand(false), applyCommand(true)]

export const executeChosenCommands = defineMultiPaxosAction((step) => executeChosenSlots(step, applyAsFollower))

export const executeAndProposeCommands = defineMultiPaxosAction((step) => advancePaxosLog(step, applyAsLeader))

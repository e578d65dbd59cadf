import {
  countWithNoun,
  describeLossCause,
  describeObstacle,
  describeWipe,
  explainNoEffect,
  findLongestLasting,
  findNoteAtArrival,
  getDropped,
  getNewLosses,
  getTarget,
  isClockFault,
  measureLateness,
  type Micros,
  type Result,
  type ResultContext,
  type ResultRules,
  type TraceEventOf,
} from '#kit'
import {
  formatVector,
  getLatestCheckpoint,
  showsTimestamps,
  usesVectorClock,
  type Config,
  type Message,
  type State,
} from './process.ts'

type Context = ResultContext<State, Config>

function clocks({ config }: Context): string {
  if (config.clock === 'none')
    return 'the recovery line depends on the order of messages and checkpoints, not on clocks'
  return `${usesVectorClock(config) ? 'vector' : 'Lamport'} timestamps count events, and do not use the physical clock`
}

export const results: ResultRules<State, Config> = {
  question: ({ config }) =>
    config.checkpointing === 'off'
      ? 'Do the timestamps still respect the happened-before relation?'
      : 'Can the processes reach a consistent state, without orphan messages?',

  clocks,

  find(context) {
    const hasCheckpoints = context.config.checkpointing !== 'off'
    const orphan = hasCheckpoints ? findOrphan(context) : undefined
    const recovery = hasCheckpoints && !orphan ? findRecoveryResult(context) : undefined
    const result = recovery ?? findDelayedReceipt(context) ?? findMessageResult(context)
    const target = getTarget(context)
    return [orphan, result && { nodes: target === undefined ? [] : [target], ...result }].flatMap(
      (found) => found ?? [],
    )
  },

  explain(result, context) {
    const { kind, check, fact, nodes } = result
    const idle =
      context.config.clock === 'none' ? 'so no new orphan can arise' : 'and past events keep their timestamps'
    if (kind === 'unchanged') return explainNoEffect(result, `no further message is sent, ${idle}`, context)
    if (check === 'no-orphans') return null
    if (kind !== 'violation') return undefined

    if (check === 'no-domino-effect') return `${fact}, which is the domino effect`
    const restart = describeWipe(nodes, context)
    if (restart) return `${fact}: ${restart}, including its clock`
    return context.config.rules['merge-on-receive']
      ? undefined
      : `${fact}, because a receiver ignores the sender’s timestamp`
  },
}

// Timestamps and cuts

function findMessageResult(context: Context): Result | undefined {
  const { run, from, isRepair, names } = context
  if (run.serversAt(run.to).every(({ up }) => up !== 'up'))
    return { kind: 'blocked', at: from, nodes: [], text: 'no process is left running that could execute an event' }

  const receipt = run.notes('receives', 'receivesTimed')[0]
  if (isClockFault(context))
    return { kind: 'tolerated', at: receipt?.at ?? run.undelivered[0]?.at ?? from, text: clocks(context) }

  const missing = (isRepair ? run.undelivered : getNewLosses(context)).filter(({ message }) => message.type === 'msg')
  const lost = missing.find(({ why }) => why === 'dropped') ?? missing[0]
  const message = lost?.message as Message | undefined
  if (lost && message?.type === 'msg' && !(isRepair && receipt))
    return { kind: 'tolerated', at: lost.at, ...describeMissingMessage(names(lost.to), message, context) }
  if (!receipt) return undefined

  const { message: name, calculation } = receipt.values
  const rollback = run.notes('rollsBack').find(({ values }) => values['message'] === name)
  if (rollback)
    return { kind: isRepair ? 'recovered' : 'tolerated', at: rollback.at, text: describeRollback(rollback, context) }

  const fact = `${names(receipt.node)} receives ${name}${calculation ? ` and computes ${calculation}` : ''}`
  return { kind: isRepair ? 'recovered' : 'tolerated', at: receipt.at, text: `${fact}. ${describeRule(context)}` }
}

/** A delay matters only if it changes the order of the receiver's events. */
function findDelayedReceipt(context: Context): Result | undefined {
  const { run, previous, config, names } = context
  const receipt = findNoteAtArrival(context, 'receives', 'receivesTimed')
  if (!receipt) return undefined

  const { node, at, values } = receipt
  const { message: name, calculation } = values
  const getEarlierEvents = (side: Context['run'], time: Micros) => {
    const events = side.serversAt(time).find(({ id }) => id === node)?.context.disk.events ?? []
    return events.slice(
      0,
      Math.max(
        0,
        events.findLastIndex(({ received }) => received?.message === name),
      ),
    )
  }
  const usual = previous.notes(receipt.note).find((note) => note.node === node && note.values['message'] === name)
  const usualNames = getEarlierEvents(previous, usual?.at ?? at).map((event) => event.name)
  const passed = getEarlierEvents(run, at).flatMap((event) => (usualNames.includes(event.name) ? [] : event.name))

  const fact = `${names(node)} receives ${name}`
  const computes = calculation ? ` and computes ${calculation}` : ''
  if (config.clock === 'none') return { kind: 'tolerated', at, text: `${fact} late, but a delay alone makes no orphan` }
  if (!usual || passed.length === 0)
    return { kind: 'tolerated', at, text: `${fact}${computes}. ${describeRule(context)}` }
  return {
    kind: 'different-result',
    at,
    text: `${fact} only after its event ${passed.at(-1)}${computes}`,
    detail: 'Timestamps depend on the order of events, and the delay has changed that order.',
  }
}

function describeMissingMessage(receiver: string, message: Extract<Message, { type: 'msg' }>, { config }: Context) {
  const { name, lamport, vector } = message
  const fact = `${receiver} does not receive ${name}`
  if (config.clock === 'none') {
    const text = `${fact}, but only a received message can become an orphan, so ${name} cannot force a rollback`
    return { text, detail: 'Checkpoints do not save or resend messages in transit.' }
  }

  const timestamp = showsTimestamps(config) ? ` or its timestamp ${vector ? formatVector(vector) : lamport}` : ''
  if (!vector)
    return {
      text: `${fact}${timestamp}. A message that does not arrive orders no events, so it cannot violate the clock condition`,
    }
  return {
    text: `${fact}${timestamp}. A message that does not arrive orders no events, so no vector has to count it`,
    detail: `In a cut that contains its send, ${name} is in transit. Only a receipt without its send makes a cut inconsistent.`,
  }
}

function describeRule({ action, config, names }: Context): string {
  if (action.do === 'wipe') return `${names(action.node)} has lost its disk, and starts again from its initial state`
  if (['cut', 'partition', 'crash', 'pause'].includes(action.do))
    return 'This fault stops none of the messages that are sent'
  if (config.clock === 'none') return 'A message that is late or repeated is no orphan, so no process rolls back for it'
  if (action.do === 'restart')
    return `${names(action.node)} kept its logical clock on disk, so its timestamps keep growing`
  if (!config.rules['merge-on-receive']) return 'With its safety rule off, a receiver ignores the sender’s timestamp'
  if (action.do === 'heal')
    return 'Logical clocks need no repair, because each message carries its sender’s whole timestamp'
  if (action.do === 'duplicate') return 'A duplicate is just one more receive event'
  return 'Timestamps depend on the order of events, not on how long a message takes'
}

// Rollback recovery

function getOrphans(at: Micros, context: Context) {
  const { run, history, names, config } = context
  const processes = run.serversAt(at)
  return processes.flatMap(({ id, up, context: { disk } }) =>
    disk.events.flatMap(({ received }) => {
      if (!received || up === 'down') return []
      const { from, serial, message } = received
      const undone = processes.find((sender) => sender.id === from)?.context.disk.undone[from] ?? []
      if (!undone.some(([after, upTo]) => after < serial && serial <= upTo)) return []

      const lost = history.undelivered.find(
        (sent) => sent.from === from && sent.to === id && sent.at <= at && sent.message.type === 'rollback',
      )
      const obstacle = lost ? describeLossCause(lost, context) : describeObstacle(id, [from], at, context)
      const cause = config.rules['roll-back-orphans'] ? obstacle : 'rolling back is switched off'
      return {
        id,
        text: `${names(id)} keeps the orphan ${message}, whose send ${names(from)} has undone, because ${cause ?? 'it has no ROLLBACK for it'}`,
      }
    }),
  )
}

function findOrphan(context: Context): Result | undefined {
  const lasting = findLongestLasting(context, (at) => getOrphans(at, context).map(({ text }) => text))
  return lasting && { kind: 'blocked', nodes: getOrphans(context.run.to, context).map(({ id }) => id), ...lasting }
}

function describeRollback({ node, values }: TraceEventOf<'note'>, { names }: Context): string {
  const { from: sender, message, restored } = values
  const cause = `${names(String(sender))} has undone the send of ${message}`
  return `${cause}, so ${names(node)} rolls back to ${restored} to remove that orphan from the recovery line`
}

/** Says what the receiver does with a delayed ROLLBACK, or with a delayed message whose send has been undone. */
function findDelayedRecovery(context: Context): Result | undefined {
  const { names } = context
  const note = findNoteAtArrival(context, 'discards', 'rollsBack', 'hasNoOrphan')
  if (!note) return undefined

  const { at, values } = note
  const receiver = names(note.node)
  const sender = names(String(values['from']))
  if (note.note === 'hasNoOrphan')
    return {
      kind: 'tolerated',
      at,
      text: `${receiver} has no orphan from ${sender}, so the late ROLLBACK undoes nothing`,
    }
  if (note.note === 'discards') {
    const text = `${receiver} discards the late ${values['message']}, because it already knows that ${sender} has undone its send`
    return { kind: 'tolerated', at, text, detail: `So ${values['message']} does not become an orphan.` }
  }

  const lateness = measureLateness(note, 'message', context)
  const text = `${receiver} keeps the orphan ${values['message']} until ${sender}’s delayed ROLLBACK arrives, and then rolls back to ${values['restored']}`
  return { kind: lateness?.kind ?? 'tolerated', at, text }
}

function findRecoveryResult(context: Context): Result | undefined {
  const { run, action, from, names } = context
  if (isClockFault(context)) return undefined
  if (action.do === 'wipe') return describeLostCheckpoints(action.node, context)
  if (context.delayed) return findDelayedRecovery(context)

  const dropped = getDropped(context)
  if (dropped?.message.type === 'rollback') {
    const text = `${names(dropped.to)} is left with no orphan from ${names(dropped.from)}, so it does not need the lost ROLLBACK`
    return { kind: 'tolerated', at: dropped.at, text }
  }

  const target = getTarget(context)
  const restore = run.notes('restores').find(({ node }) => node === target)
  const rollback = run.notes('rollsBack')[0]
  const at = run.notes('restores', 'rollsBack', 'hasNoOrphan').at(-1)?.at ?? from
  const kind = context.isRepair ? 'recovered' : 'tolerated'

  if (rollback && (restore || context.isRepair)) return { kind, at, text: describeRollback(rollback, context) }
  if (restore) {
    const text = `${names(restore.node)} restarts from ${restore.values['restored']}. No running process has an orphan message, so no other rolls back`
    return { kind, at, text, detail: `${names(restore.node)} loses ${restore.values['events']}.` }
  }
  return action.do === 'crash' ? describeCrash(action.node, context) : undefined
}

/** A wiped process has no record of the sends that it undoes, so its own notes do not count them. */
function describeLostCheckpoints(id: string, { run, from, names }: Context): Result {
  const getReceipts = (at: Micros) =>
    run
      .serversAt(at)
      .flatMap((process) =>
        process.context.disk.events.flatMap(({ received }) =>
          received?.from === id && process.id !== id ? `${names(process.id)} keeps the orphan ${received.message}` : [],
        ),
      )
  const fact = `${names(id)} loses its events and checkpoints with its disk`
  const earlier = getReceipts(from)
  const orphan = getReceipts(run.to).find((receipt) => earlier.includes(receipt))
  if (orphan !== undefined) {
    const text = `${fact}, and ${orphan}, whose send is now undone`
    return {
      kind: 'diverged',
      at: from,
      text,
      detail: 'Rollback recovery assumes that checkpoints are on stable storage',
    }
  }

  const [rollback] = run.notes('rollsBack')
  if (rollback) {
    const text = `${fact}, so ${names(rollback.node)} rolls back to remove the orphan ${rollback.values['message']}`
    return { kind: 'tolerated', at: rollback.at, text }
  }
  return {
    kind: 'tolerated',
    at: from,
    text: `${fact}, but no other process had received a message from it, so there is no orphan`,
  }
}

function describeCrash(id: string, { run, from, names }: Context): Result | undefined {
  const disk = run.serversAt(from).find((process) => process.id === id)?.context.disk
  if (!disk) return undefined

  const { number, serial } = getLatestCheckpoint(disk)
  const saved = number === 0 ? 'its initial state' : `its checkpoint C${number}`
  const { length } = disk.events.filter((event) => event.serial > serial)
  if (length === 0)
    return {
      kind: 'tolerated',
      at: from,
      text: `${names(id)} has no event after ${saved}, so its crash undoes no send and creates no orphan`,
    }

  const text = `${names(id)} loses ${countWithNoun(length, 'event')} after ${saved}, and the search for a recovery line waits for its restart`
  return { kind: 'blocked', at: from, text }
}

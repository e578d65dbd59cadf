import type { Config } from '#kit'
import type { OwnFinding, ResultContext, ResultRules } from '#result-kit'
import type { NoteName, State } from '../protocol.ts'

type Context = ResultContext<State, Config, NoteName>

export const results: ResultRules<State, Config, NoteName> = {
  question: () => 'Does every chunk still have a replica?',

  clocks: () => 'replica placement does not use the clock',

  find: (context) => [findStopOrResume(context) ?? findPowerOutage(context)],
}

/** Finds which machines survive a restart. */
function findPowerOutage({ run, from }: Context): OwnFinding | undefined {
  const note = run
    .notes('survives', 'loses')
    .find(({ at, cause }) => at === from && run.eventAt(cause)?.kind === 'start')
  if (!note) return undefined

  const { dead, machines, set } = note.values
  const isLoss = note.note === 'loses'
  const describe = () => {
    const failures = `${dead} of ${machines} machines fail to restart`
    if (isLoss) return `${failures}, and data is lost, because machines ${set} form a copyset`
    return `${failures}, but they include no whole copyset, so every chunk still has a replica`
  }
  const kind = isLoss ? 'different-result' : 'recovered'
  const labels = [{ text: 'data lost', detail: 'a whole copyset failed' }]
  return { kind, at: from, subject: { type: 'copyset' }, nodes: [note.node], events: [note.id], describe, labels }
}

function findStopOrResume({ run, from, action }: Context): OwnFinding | undefined {
  // One node stands for the whole cluster.
  const [cluster] = run.serversAt(from)
  if (!cluster) return undefined

  const about = { at: from, subject: { type: 'cluster' }, nodes: [cluster.id] }
  if (cluster.up !== 'up') {
    const describe = () => ({
      text: 'the whole cluster has stopped, so no replica is available',
      remark: cluster.up === 'down' ? 'Restart it to see which machines survive the power outage' : undefined,
    })
    const labels = [{ text: 'no replica available' }]
    return { ...about, kind: 'blocked', describe, labels }
  }

  if (action.do !== 'resume') return undefined
  return { ...about, kind: 'recovered', describe: () => 'the cluster runs again, and a pause loses no replica' }
}

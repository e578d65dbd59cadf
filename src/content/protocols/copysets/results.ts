import type { ResultRules } from '#kit'
import type { State } from './protocol.ts'

export const results: ResultRules<State> = {
  question: () => 'Does every chunk still have a replica?',

  clocks: () => 'replica placement does not use the clock',

  find(context) {
    const { run, from } = context
    // One node stands for the whole cluster.
    const [cluster] = run.serversAt(from)
    const about = { at: from, nodes: cluster ? [cluster.id] : [] }
    if (cluster?.up !== 'up') {
      const text = 'the whole cluster has stopped, so no replica is available'
      const detail = cluster?.up === 'down' ? 'Restart it to see which machines survive the power outage.' : ''
      return [{ kind: 'blocked', ...about, text, detail }]
    }

    if (context.action.do === 'resume')
      return [{ kind: 'recovered', ...about, text: 'the cluster runs again, and a pause loses no replica' }]

    const note = run.notes('survives', 'loses').find(({ at }) => at === from)
    if (!note) return []
    const { dead, machines, set } = note.values
    const failures = `${dead} of ${machines} machines fail to restart`
    return note.note === 'loses'
      ? [
          {
            kind: 'different-result',
            ...about,
            text: `${failures}, and data is lost, because machines ${set} form a copyset`,
          },
        ]
      : [
          {
            kind: 'recovered',
            ...about,
            text: `${failures}, but they include no whole copyset, so every chunk still has a replica`,
          },
        ]
  },
}

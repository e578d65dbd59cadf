import type { ResultRules } from '#kit'
import type { State } from './protocol.ts'

export const results: ResultRules<State> = {
  clocks: () => 'replica placement does not use the clock',

  find(context) {
    const { run, from } = context
    const [cluster] = run.serversAt(from)
    if (cluster?.up !== 'up') {
      const text = 'the whole cluster has stopped, so no replica is available'
      const detail = cluster?.up === 'down' ? 'Restart it to see which machines survive the power outage.' : ''
      return [{ kind: 'blocked', at: from, text, detail }]
    }

    if (context.action.do === 'resume')
      return [{ kind: 'recovered', at: from, text: 'the cluster runs again, and a pause loses no replica' }]

    const note = run.notes('survives', 'loses').find(({ at }) => at === from)
    if (!note) return []
    const { dead, machines, set } = note.values
    const failures = `${dead} of ${machines} machines fail to restart`
    return note.note === 'loses'
      ? [
          {
            kind: 'different-result',
            at: from,
            text: `${failures}, and data is lost, because machines ${set} form a copyset`,
          },
        ]
      : [
          {
            kind: 'recovered',
            at: from,
            text: `${failures}, but they include no whole copyset, so every chunk still has a replica`,
          },
        ]
  },
}

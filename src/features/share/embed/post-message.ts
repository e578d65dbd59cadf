import { ScenarioError, formatValue } from '../../../core/engine/errors.ts'
import { LinkError } from '../../../runtime/share-link/error.ts'
import { translate } from '../../../lib/i18n.ts'
import { isAbortError } from '../../../ui/state/long-task.ts'
import { openPreset, openSharedLink, type Workspace } from '../../../ui/state/workspace.ts'
import { commandIn, VERSION, type Command, type News } from './api.ts'
import { microsToMs, msToMicros } from '../../../core/engine/protocol.ts'
import { getNodeName } from '../../../view-model/scene/display-names.ts'
import { isCaptionWorthy, narrateEvent } from '../../../view-model/scene/narrate.ts'
import type { Player, UntimedIntervention } from '../../../runtime/player/player.ts'
import { getRunStatus, type DisplayVerdict } from '../../../view-model/narration/run-status.ts'

/** The page around this one, and the only origin that it may have; `*`: any. */
interface Host {
  readonly window: { postMessage(message: unknown, targetOrigin: string): void }
  readonly origin: string
}

/** The page around this one, unless there is none, or none that may be talked with. */
export function hostOf(self: Window, origin: string | undefined): Host | undefined {
  return self.parent === self || origin === undefined ? undefined : { window: self.parent, origin }
}

/** Speaks with the page around: tells what happens, and does what it says. `put` replaces what is open. */
export function talk(host: Host, work: Workspace, put: (work: Workspace) => void): () => void {
  const say = (news: News) => host.window.postMessage({ faultline: VERSION, ...news }, host.origin)
  const onMessage = ({ source, origin, data }: MessageEvent<unknown>) => {
    if (source !== host.window || (host.origin !== '*' && origin !== host.origin)) return
    void answer(data, work, put).then((error) => error && say(error))
  }
  addEventListener('message', onMessage)
  say(introduce(work))
  const stop = tellOf(work.player, say, () => performance.now())
  return () => {
    stop()
    removeEventListener('message', onMessage)
  }
}

async function answer(data: unknown, work: Workspace, put: (work: Workspace) => void): Promise<News | undefined> {
  try {
    const command = commandIn(data)
    if (command?.type === 'open') put(await opened(command))
    else if (command) obey(command, work.player)
    return undefined
  } catch (error) {
    // Something else was to be opened meanwhile.
    if (isAbortError(error)) return undefined
    if (!(error instanceof ScenarioError) && !(error instanceof LinkError)) throw error
    return { type: 'error', of: typeOf(data), message: translate(error.message) }
  }
}

const opened = (command: Command & { type: 'open' }): Promise<Workspace> =>
  'link' in command ? openSharedLink(command.link) : openPreset(command.scenario, command.variant)

function typeOf(data: unknown): string {
  const type = (data as { readonly type?: unknown } | null)?.type
  return typeof type === 'string' ? type.slice(0, 40) : ''
}

const BETWEEN_MS = 250
const MOST_EVENTS = 8

/** Who is there, once for each piece of work. */
function introduce({ origin, player }: Workspace): News {
  const state = player.getState()
  const { at, status } = state
  const { plan } = player.run()
  const variant = state.runs[state.shown]?.variant
  return {
    type: 'ready',
    scenario: origin.id,
    title: translate(plan.scenario.title),
    ...(variant !== undefined && { variant }),
    atMs: microsToMs(at),
    endMs: microsToMs(plan.endsAt),
    status,
    nodes: plan.nodes.map(({ id }) => ({ id, name: getNodeName(plan, id) })),
  }
}

/** Tells what happens at the playhead: at once when it leaps or stops, a few times a second while it moves. `nowMs` is a clock. */
function tellOf(player: Player, tell: (news: News) => void, nowMs: () => number): () => void {
  let run = player.run()
  let count = run.timeline.traceCount(player.getState().moment)
  let broken: readonly DisplayVerdict[] = []
  let toldAtMs = -Infinity
  let last = ''

  const look = () => {
    toldAtMs = nowMs()
    const { at, status, moment } = player.getState()
    // Several changes of the player may leave both as they are.
    const place = `${at} ${status}`
    if (place !== last) tell({ type: 'time', atMs: microsToMs(at), status })
    last = place

    // Of another run, what happens at this very instant: an act does.
    const { timeline } = player.run()
    const before = run === player.run() ? count : timeline.traceCount(timeline.momentAt(at - 1))
    run = player.run()
    count = timeline.traceCount(moment)
    for (const event of eventsBetween(player, before, count)) tell(event)

    const now = getRunStatus(run, moment).violated
    for (const news of changes(broken, now, microsToMs(at))) tell(news)
    broken = now
  }
  look()
  const onFrame = () => {
    if (player.getState().status !== 'playing' || nowMs() - toldAtMs >= BETWEEN_MS) look()
  }
  const stops = [player.onFrame(onFrame), player.subscribe(look)]
  return () => stops.forEach((stop) => stop())
}

function eventsBetween(player: Player, from: number, to: number): readonly News[] {
  const { plan, timeline } = player.run()
  return timeline.trace
    .slice(from, to)
    .filter(isCaptionWorthy)
    .slice(-MOST_EVENTS)
    .map((event) => ({
      type: 'event',
      kind: event.kind,
      atMs: microsToMs(event.at),
      text: narrateEvent(event, { plan, trace: timeline.trace }),
    }))
}

function changes(before: readonly DisplayVerdict[], now: readonly DisplayVerdict[], atMs: number): readonly News[] {
  const isIn = (list: readonly DisplayVerdict[]) => (one: DisplayVerdict) =>
    list.some(({ check }) => check === one.check)
  const news = (one: DisplayVerdict, holds: boolean): News => {
    const { check, title, why } = one
    return { type: 'verdict', check, title, holds, why: holds ? '' : why, atMs }
  }
  return [
    ...now.filter((one) => !isIn(before)(one)).map((one) => news(one, false)),
    ...before.filter((one) => !isIn(now)(one)).map((one) => news(one, true)),
  ]
}

/** Carries out all but `open`. Throws a `ScenarioError`, and nothing has happened then. */
export function obey(command: Exclude<Command, { type: 'open' }>, player: Player): void {
  switch (command.type) {
    case 'play':
      return player.play()
    case 'pause':
      return player.pause()
    case 'seek':
      return player.seek(msToMicros(command.ms))
    case 'intervene': {
      const { line } = command
      // The player says when; a time of one's own would be overruled in silence.
      if ('atMs' in line)
        throw new ScenarioError('line.atMs', formatValue(line['atMs']), 'no time: it happens at the playhead')
      // The player checks it as any line of a script.
      return player.intervene(line as unknown as UntimedIntervention)
    }
  }
}

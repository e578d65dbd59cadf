import type { StoreApi } from 'zustand'
import type { RunEntry } from '../../../runtime/player/run-list.ts'
import { applyPlayerPosition, getPlayerPosition } from '../../../runtime/player/sync.ts'
import type { Player } from '../../../runtime/player/player.ts'
import { type Hall, hall } from '../state.ts'
import { FileError } from '../../saved-work/error.ts'
import { readWork, type WorkFile } from '../../saved-work/file.ts'
import { areSame, markKept } from '../../saved-work/unsaved.ts'
import { isAbortError } from '../../../ui/state/long-task.ts'
import type { Workspace } from '../../../ui/state/workspace.ts'
import { readMessage, type Message, type Role, type State, type Channel, broadcast } from './messages.ts'
import { newId } from '../../saved-work/records.ts'
import { useEffect, useMemo } from 'react'
import { lecturePositionSync, type PositionSync } from '../../lecture/playback/sync.ts'
import { useStableCallback } from '../../../ui/hooks/useStableCallback.ts'

interface Part {
  readonly role: Role
  readonly hall: StoreApi<Hall>
  readonly course: PositionSync
  /** Shows another piece of work, which comes back by `hold`. */
  readonly put: (work: Workspace) => void
}

interface Named {
  readonly piece: string
  readonly runs: readonly RunEntry[]
}

const TELL_EVERY_MS = 500
/** How far two windows that play may be apart, in ms of watching, before one is moved. */
const APART_MS = 150
/** How long a window that has come waits for an answer before it counts what happens in it. */
const LISTENS_MS = 1000

/**
 * Keeps this window in step with the others of a lecture. All are equal: whoever acts tells the others where it stands, each plays by
 * its own frames, and while the one that acted last plays, it goes on telling.
 */
export class WindowSync {
  private readonly me = newId()
  private channel: Channel | undefined
  private readonly part: Part
  /** Of the last act that counts, and who did it. */
  private turn = 0
  private by = this.me
  private work: Workspace | undefined
  private isFollowing = false
  private isListening = false
  private readonly names = new WeakMap<Player, Named>()
  /** The runs that the others have been given, or have given. */
  private known: string | undefined
  /** The newest of what stands in runs that are not here yet. */
  private awaited: State | undefined
  /** The name of the runs that are just being opened. */
  private opening: string | undefined
  private readonly others = new Map<string, Role>()
  private readonly watchers = new Set<() => void>()

  constructor(part: Part) {
    this.part = part
  }

  /** Until the returned function is called. `open` gives the channel, and `hear` whatever comes over it. */
  takePart(open: (hear: (data: unknown) => void) => Channel): () => void {
    const channel = open((data) => this.receive(readMessage(data)))
    this.channel = channel
    const stopHall = this.part.hall.subscribe((now, before) => {
      if (now.isDark !== before.isDark) this.acted()
    })
    const timer = setInterval(() => this.goOnTelling(), TELL_EVERY_MS)
    this.isListening = true
    const ear = setTimeout(() => (this.isListening = false), LISTENS_MS)
    channel.send({ ...this.head(), type: 'ask' })
    return () => {
      if (this.channel !== channel) return
      channel.send({ ...this.head(), type: 'leave' })
      this.channel = undefined
      clearInterval(timer)
      clearTimeout(ear)
      stopHall()
      channel.close()
    }
  }

  /** Follows what this window shows, until the returned function is called. */
  hold(work: Workspace): () => void {
    const isAnother = this.work !== undefined && this.work !== work
    this.work = work
    const stop = work.player.subscribe(() => this.acted())
    if (this.awaited?.piece === this.nameOf(work)) this.follow(this.awaited)
    else if (isAnother) this.acted()
    return stop
  }

  countOf(role: Role): number {
    return [...this.others.values()].filter((one) => one === role).length
  }

  /** Calls back when a window has come or gone. */
  readonly watch = (watcher: () => void): (() => void) => {
    this.watchers.add(watcher)
    return () => this.watchers.delete(watcher)
  }

  private head() {
    return { v: 3, from: this.me, role: this.part.role } as const
  }

  /** Other runs, or the same under other names, are another piece of work. */
  private nameOf({ player }: Workspace): string {
    const { runs } = player.getState()
    const known = this.names.get(player)
    if (known && areSame(known.runs, runs)) return known.piece
    return this.call(player, newId())
  }

  private call(player: Player, piece: string): string {
    this.names.set(player, { piece, runs: player.getState().runs })
    return piece
  }

  private acted(): void {
    if (this.isFollowing || this.isListening) return
    this.turn = Math.max(this.turn, this.awaited?.turn ?? 0) + 1
    this.by = this.me
    this.awaited = undefined
    void this.tell()
  }

  private goOnTelling(): void {
    const isPlaying = this.work?.player.getState().status === 'playing'
    if (isPlaying && this.by === this.me && this.others.size > 0) void this.tell()
  }

  /** With all of the work, if one of the others does not know its runs. */
  private async tell(isAsked = false): Promise<void> {
    const { work } = this
    if (!work) return
    const piece = this.nameOf(work)
    const packed = isAsked || this.known !== piece ? await pack(work) : undefined
    // What has come in its place meanwhile is told by itself.
    if (this.work !== work || this.nameOf(work) !== piece) return
    this.known = piece
    const { turn, by } = this
    const going = this.part.course.read(work)
    this.channel?.send({
      ...this.head(),
      type: 'state',
      turn,
      by,
      piece,
      ...(packed && { work: packed }),
      isPlaying: work.player.getState().status === 'playing',
      isDark: this.part.hall.getState().isDark,
      ...(going && { going: packed ? going : { ...going, lecture: undefined } }),
      standing: getPlayerPosition(work.player.session()),
    })
  }

  private receive(message: Message | undefined): void {
    if (!message) return
    const { from, role } = message
    const isNew = !this.others.has(from)
    if (message.type === 'leave') this.others.delete(from)
    else this.others.set(from, role)
    if (isNew || message.type === 'leave') for (const watcher of this.watchers) watcher()

    if (message.type === 'ask') {
      // Whoever is asked has something to say.
      this.isListening = false
      this.turn = Math.max(this.turn, 1)
      void this.tell(true)
    }
    if (message.type === 'state' && !this.isPast(message)) void this.take(message)
  }

  private isPast({ turn, by }: State): boolean {
    const newest = this.awaited ?? { turn: this.turn, by: this.by }
    return turn < newest.turn || (turn === newest.turn && by < newest.by)
  }

  private async take(state: State): Promise<void> {
    const { work, piece } = state
    if (this.work && this.nameOf(this.work) === piece) return this.follow(state)
    this.awaited = state
    if (work === undefined || this.opening === piece) return
    this.opening = piece
    const taken = await opened(work, this.work)
    if (this.opening === piece) this.opening = undefined
    if (!taken || this.awaited?.piece !== piece) return
    this.call(taken.player, piece)
    if (state.going) this.part.course.apply(taken, state.going)
    if (taken === this.work) this.follow(this.awaited)
    else this.part.put(taken)
  }

  private follow(state: State): void {
    this.isListening = false
    this.turn = state.turn
    this.by = state.by
    this.known = state.piece
    this.awaited = undefined
    this.isFollowing = true
    this.part.hall.setState({ isDark: state.isDark })
    if (this.work && state.going) this.part.course.apply(this.work, state.going)
    if (this.work && !standsThere(this.work.player, state)) {
      this.work.player.setSession(applyPlayerPosition(this.work.player.session(), state.standing), state.isPlaying)
    }
    this.isFollowing = false
  }
}

/** While both play, near enough is there. */
function standsThere(player: Player, { standing, isPlaying }: State): boolean {
  const { status, speed } = player.getState()
  if (isPlaying !== (status === 'playing')) return false
  const here = getPlayerPosition(player.session())
  if (!isPlaying) return JSON.stringify(here) === JSON.stringify(standing)
  const still = { exactAt: 0, moment: null }
  if (JSON.stringify({ ...here, ...still }) !== JSON.stringify({ ...standing, ...still })) return false
  // One virtual millisecond a second is one microsecond a millisecond.
  return Math.abs(here.exactAt - standing.exactAt) <= APART_MS * player.run().plan.pace * speed
}

/** What holds and opens saved work waits until somebody else is there. */
async function pack(work: Workspace): Promise<WorkFile> {
  const { packInTurns } = await import('../../saved-work/pack.ts')
  return packInTurns(work)
}

/**
 * Paused somewhere, and kept by the window that it comes from. A window that was loaded again has the very same already: `own` stays.
 * Undefined for what is no work of ours.
 */
async function opened(packed: unknown, own: Workspace | undefined): Promise<Workspace | undefined> {
  const [{ isSameWork }, { openWork }] = await Promise.all([
    import('../../saved-work/pack.ts'),
    import('../../saved-work/unpack.ts'),
  ])
  try {
    const file = readWork(packed, '')
    if (own && isSameWork(readWork(await pack(own), ''), file)) return own
    const work = await openWork(file, '')
    markKept(work)
    return work
  } catch (error) {
    if (error instanceof FileError || isAbortError(error)) return undefined
    throw error
  }
}

/** Takes part in a lecture, if there is one, for as long as the window is open. */
export function useInStep(
  lecture: string | null,
  role: Role,
  work: Workspace | undefined,
  put: (work: Workspace) => void,
): WindowSync {
  const onPut = useStableCallback(put)
  const inStep = useMemo(() => new WindowSync({ role, hall, course: lecturePositionSync, put: onPut }), [role, onPut])
  useEffect(() => {
    if (lecture === null) return undefined
    const takePart = () => inStep.takePart((hear) => broadcast(lecture, hear))
    let leave = takePart()
    const stop = new AbortController()
    const { signal } = stop
    addEventListener('pagehide', () => leave(), { signal })
    // As the browser kept it.
    addEventListener(
      'pageshow',
      ({ persisted }) => {
        if (persisted) leave = takePart()
      },
      { signal },
    )
    return () => {
      stop.abort()
      leave()
    }
  }, [lecture, inStep])
  useEffect(() => (work ? inStep.hold(work) : undefined), [inStep, work])
  return inStep
}

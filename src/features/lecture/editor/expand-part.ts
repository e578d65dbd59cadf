import { create } from 'zustand'
import type { LecturePart } from '../../../runtime/lecture/lecture.ts'
import { editStop, isWriting } from '../../stop-editor/store.ts'
import { listStops } from '../../stop-editor/stops.ts'
import { linkTo } from '../../share/linkTo.ts'
import type { Workspace } from '../../../ui/state/workspace.ts'
import { learn, minutesOf } from '../part-info.ts'
import { openPart } from '../open-part.ts'
import { type PlacedPart, changePart, useMaking } from './store.ts'
import { complain } from '../../share/open.ts'

interface Unfolded {
  /** Of its place. */
  readonly key: string | null
  /** Its run, once it is there. */
  readonly work: Workspace | null
}

const folded: Unfolded = { key: null, work: null }

/** The part whose stops are shown. */
export const useUnfolded = create<Unfolded>()(() => folded)

/** What was told otherwise and is not in the lecture yet. */
let linking = Promise.resolve()

/** `isAsking`: its question is to be changed at once. */
export async function unfold({ key, part }: PlacedPart, isAsking: boolean): Promise<void> {
  const there = useUnfolded.getState()
  if (there.key !== key) {
    if (!(await finish())) return
    useUnfolded.setState({ key, work: null })
    try {
      const work = await openPart({ ...part, from: 1 })
      if (useUnfolded.getState().key !== key) return
      follow(key, part, work)
      useUnfolded.setState({ work })
    } catch (error) {
      useUnfolded.setState(folded)
      void complain(error)
      return
    }
  }
  const { work } = useUnfolded.getState()
  if (!isAsking || !work) return
  const { player } = work
  const asking = listStops(player.run()).find(({ stop }) => stop.ask !== undefined)
  if (asking) editStop(player, asking, 'ask')
}

export async function fold(): Promise<void> {
  if (await finish()) useUnfolded.setState(folded)
}

/**
 * Saves what is being written in a stop, as if its button had been pressed, and waits until it is in the lecture. False: something is
 * wrong with it, which is said there.
 */
export async function finish(): Promise<boolean> {
  const { key, work } = useUnfolded.getState()
  if (useMaking.getState().places.every((place) => place.key !== key)) {
    useUnfolded.setState(folded)
    return true
  }
  for (const form of document.querySelectorAll<HTMLFormElement>('[data-unfolded] form')) form.requestSubmit()
  await linking
  return !work || !isWriting(work.player)
}

/** Each time the run is told otherwise, the part becomes that run; told as it was, it is what it was. */
function follow(key: string, { scenario, variant, run: link }: LecturePart, work: Workspace): void {
  const { player } = work
  const first = player.run()
  const before: Plays = {
    ...(scenario !== undefined && { scenario }),
    ...(variant !== undefined && { variant }),
    ...(link !== undefined && { run: link }),
  }
  let last = first
  const bring = async (earlier: Promise<void>) => {
    await earlier
    const isFirst = player.run() === first
    const plays = isFirst ? before : await learn({ run: await linkTo(work) })
    changePart(key, (part) => playing(part, plays))
  }
  player.subscribe(() => {
    if (player.run() === last) return
    last = player.run()
    linking = bring(linking)
  })
}

type Plays = Pick<LecturePart, 'scenario' | 'variant' | 'run'>

/** What was planned for a part stays when something else is played in it. */
export function playing(part: LecturePart, plays: Plays): LecturePart {
  const { scenario: _, variant: __, run: ___, ...planned } = part
  return { minutes: minutesOf(part), ...planned, ...plays }
}

import { useEffect, useRef } from 'react'
import { translate } from '../../lib/i18n.ts'
import { useStableCallback } from '../../ui/hooks/useStableCallback.ts'
import { useUi } from '../../ui/state/ui-store.ts'
import { useOpener, useWorkspace } from '../../ui/state/usePlayer.ts'
import { agoText } from './relative-time.ts'
import { slotsIn, type Slot } from './records.ts'
import { leftIn, liveSlots, pruneSlots, claim } from './autosave-slots.ts'
import { strings } from './strings.ts'
import { workspaceDb as shelf } from './database.ts'
import { isWriting, writtenIn } from '../stop-editor/store.ts'
import { getWorkspaceTitle } from '../../ui/state/workspace-helpers.ts'
import { computeRunChecksum } from '../../ui/state/time-slicing.ts'
import type { Workspace } from '../../ui/state/workspace.ts'
import { rememberLeft } from './last-session.ts'
import { useSaved } from './state.ts'
import { tellTrouble } from './storage-errors.ts'
import { isOwn, isUnsaved } from './unsaved.ts'
import { isAnswered, withAnswers } from './file.ts'

/** Keeps what is open from moment to moment, and offers back what was left. */
export function useAutosave(): void {
  const work = useWorkspace()
  const opener = useOpener()
  const offered = useRef<Notice>(undefined)
  const offer = useStableCallback((text: string, label: string, slot: Slot, isOneOfMany: boolean) => {
    const open = async () => {
      const { openSlot } = await import('./unpack.ts')
      await opener.workspace(() => openSlot(slot))
    }
    const seeAll = { label: strings.seeAll(), onClick: () => useUi.getState().openDrawer('saved') }
    offered.current = {
      text,
      actions: [{ label, onClick: () => void open() }, ...(isOneOfMany ? [seeAll] : [])],
    }
    whenFree(offered.current)
  })
  // Whoever plays on, moves or acts has declined: it is in the drawer, and no longer in the way.
  useEffect(() => {
    const { player } = work
    const [run, { at }] = [player.run(), player.getState()]
    return player.subscribe(() => {
      const { notice, setNotice: notify } = useUi.getState()
      const isOn = player.getState().at !== at || player.run() !== run
      if (notice && notice === offered.current && isOn) notify(null)
    })
  }, [work])
  useEffect(() => {
    const onLeft = (slot: Slot) => {
      if (!isPresenting()) offer(strings.leftBehind({ scenario: translate(slot.title) }), strings.goBack(), slot, false)
    }
    return keepWork(work, onLeft)
  }, [work, offer])
  const isFresh = useRef(work.saved === undefined)
  useEffect(() => {
    const offerLast = async () => {
      const [slot, ...others] = await leftByOthers()
      if (!slot || slot.isOffered) return
      await shelf.put('slots', { ...slot, isOffered: true }).catch(forgiven)
      const ago = agoText(slot.savedAt, Date.now())
      const text = strings.goOnWith({ scenario: translate(slot.title), ago })
      offer(text, strings.goOn(), slot, others.length > 0)
    }
    if (isFresh.current && !isPresenting()) void offerLast()
  }, [offer])
}

/** Before an audience nothing is offered: it is all in the drawer. */
const isPresenting = () => useUi.getState().theme === 'projector'

type Notice = NonNullable<ReturnType<typeof useUi.getState>['notice']>

/** There is one notice at a time, and whatever is said already goes before. */
function whenFree(notice: Notice): void {
  if (!useUi.getState().notice) return useUi.getState().setNotice(notice)
  const stop = useUi.subscribe(({ notice: other }) => {
    if (other) return
    stop()
    // What its answer does comes first, and may have more to say.
    setTimeout(() => whenFree(notice))
  })
}

/** Latest first; each is offered once, then it is in the drawer. */
async function leftByOthers(): Promise<readonly Slot[]> {
  const [slots, live] = await Promise.all([shelf.all('slots').catch(forgiven), liveSlots()])
  return leftIn(slotsIn(slots), live)
}

/** As long as there is nothing to keep, it does not matter that nothing can be kept. */
const forgiven = () => []

/** A little later than the address, so that both are of the same moment. */
const AFTER_MS = 500

/** Nothing of it is needed before something was done; but by then its host may have a newer version, and no longer this file. */
const PACK_AFTER_MS = 2000
const packing = () =>
  import('./pack.ts').catch(() => {
    throw new DOMException('What packs the work did not load.', 'NetworkError')
  })

/**
 * Keeps the work from moment to moment, whenever its runs stand still and when the page is left, in a slot that no other tab writes
 * to. Stopped, because other work takes its place, it says what was left that would be missed.
 */
function keepWork(work: Workspace, onLeft: (slot: Slot) => void): () => void {
  const { player, saved: kept } = work
  const life = new AbortController()
  const listening = new AbortController()
  let named = kept?.named ?? null
  let slot: string | undefined
  let isWritten = false
  let timer: ReturnType<typeof setTimeout> | undefined
  const claiming = claim(kept?.slot, life.signal)
  void claiming.then((id) => (slot = id))
  useSaved.setState({ present: named })

  const isWorthIt = () => isOwn(work) || isAnswered(work) || isWriting(player)
  async function write(id: string): Promise<Slot | undefined> {
    if (!isWorthIt()) {
      if (isWritten) await shelf.change('slots', id, () => undefined)
      isWritten = false
      return undefined
    }
    const { packInTurns } = await packing()
    const packed = await packInTurns(work)
    const record = {
      id,
      title: getWorkspaceTitle(work),
      runs: player.getState().runs.length,
      savedAt: Date.now(),
      isUnsaved: isUnsaved(work) || isWriting(player),
      isOffered: false,
      drafts: [...writtenIn(player)],
      hasSentWords: work.hasCustomText ?? false,
      ...(named && { named }),
      work: withAnswers(packed, work),
    }
    // When the page is being left, nothing comes after what is asked for by now.
    await shelf.put('slots', record)
    if (!isWritten) await pruneSlots(shelf, slotsIn(await shelf.all('slots')), await liveSlots())
    isWritten = true
    return record
  }
  async function tryToWrite(): Promise<Slot | undefined> {
    clearTimeout(timer)
    try {
      return await write(slot ?? (await claiming))
    } catch (error) {
      // Answers alone are no loss worth a word.
      if (isOwn(work)) tellTrouble(error, false)
      return undefined
    }
  }
  function writeSoon(): void {
    clearTimeout(timer)
    if (player.getState().status !== 'playing') timer = setTimeout(() => void writeWhole(), AFTER_MS)
  }
  /** What is kept has the checksum of the run: a long one would hold up the page. */
  async function writeWhole(): Promise<void> {
    // A run that exceeds its budget is saved without a checksum.
    if (isWorthIt()) await computeRunChecksum(player.run().timeline).catch(() => undefined)
    await tryToWrite()
  }

  const { signal } = listening
  addEventListener(
    'pagehide',
    () => {
      rememberLeft(isWorthIt() ? slot : undefined)
      void tryToWrite()
    },
    { signal },
  )
  document.addEventListener('visibilitychange', () => document.hidden && void tryToWrite(), { signal })
  const stops = [
    player.subscribe(writeSoon),
    useSaved.subscribe(({ present }) => {
      if (present === named) return
      named = present
      writeSoon()
    }),
  ]
  if (isOwn(work)) writeSoon()
  const early = setTimeout(() => void packing().catch(() => undefined), PACK_AFTER_MS)

  return () => {
    clearTimeout(early)
    listening.abort()
    stops.forEach((stop) => stop())
    const finish = async () => {
      const left = await tryToWrite()
      life.abort()
      if (left?.isUnsaved) onLeft(left)
    }
    void finish()
  }
}

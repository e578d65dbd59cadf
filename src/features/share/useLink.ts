import { useCallback, useEffect, useRef, useState } from 'react'
import { LinkError } from '../../runtime/share-link/error.ts'
import { translate } from '../../lib/i18n.ts'
import { useWorkspace } from '../../ui/state/usePlayer.ts'
import type { Workspace } from '../../ui/state/workspace.ts'
import { linkTo } from './linkTo.ts'
import { toAudienceLecture, encodeLecture } from '../../runtime/share-link/lecture-link.ts'
import type { Lecture } from '../../runtime/lecture/lecture.ts'

export type Made = { readonly link: string } | { readonly problem: string }

async function madeOf(work: Workspace): Promise<Made> {
  try {
    return { link: await linkTo(work) }
  } catch (error) {
    if (!(error instanceof LinkError)) throw error
    return { problem: translate(error.message) }
  }
}

/**
 * The link to what is shown, made again after every discrete change; null until it is there for the first time. And what makes it at once,
 * while the run plays.
 */
function useLinkNow(work: Workspace): readonly [Made | null, () => void] {
  const [made, setMade] = useState<Made | null>(null)
  const turn = useRef(0)
  const make = useCallback(async () => {
    turn.current += 1
    const mine = turn.current
    const next = await madeOf(work)
    if (mine === turn.current) setMade(next)
  }, [work])
  const now = useCallback(() => void make(), [make])
  useEffect(() => {
    now()
    return work.player.subscribe(now)
  }, [work, now])
  return [made, now]
}

export const useLink = (work: Workspace): Made | null => useLinkNow(work)[0]

/** What makes a link lead to the present moment on the whole page, in another tab and the same language. */
export function useWholePage() {
  const [made, now] = useLinkNow(useWorkspace())
  const lang = new URLSearchParams(location.search).get('lang')
  const query = lang === null ? '' : `?${new URLSearchParams({ lang }).toString()}`
  // Too large for an address: the page opens without.
  const link = made && 'link' in made ? made.link : ''
  return {
    href: `${location.pathname}${query}${link}`,
    target: '_blank',
    rel: 'noopener',
    onPointerEnter: now,
    onPointerDown: now,
    onFocus: now,
  } as const
}

/** A lecture as its audience gets it. */
export function linkForAudience(lecture: Lecture): Made {
  try {
    return { link: encodeLecture(toAudienceLecture(lecture)) }
  } catch (error) {
    if (!(error instanceof LinkError)) throw error
    return { problem: translate(error.message) }
  }
}

import type { Finding } from '../../../view-model/narration/counterfactual/claims.ts'
import type { FindingText } from '../../../view-model/narration/counterfactual/describe-finding.ts'
import type { Caption } from '../../../view-model/narration/caption.ts'
import { strings } from './strings.ts'

/** What is known of a run that somebody has acted upon, at the present moment. */
export interface Known {
  /** `You killed S1.` */
  readonly did: string
  /** What the act has changed; undefined: that is not known yet. */
  readonly finding: Finding | undefined
  /** The same in words. */
  readonly change: FindingText | undefined
  readonly caption: Pick<Caption, 'tone' | 'heading' | 'text'>
  /** Nothing else was done by then to the run as it is told. */
  readonly isOnlyAct: boolean
  /** A promise has broken since the act. */
  readonly isNews: boolean
  /** The story still asks something. */
  readonly hasQuestion: boolean
  /** Somebody tries to reach a goal: there is no room for much else beside it. */
  readonly isGoal: boolean
  /** Whoever was to break something is not alarmed by it. */
  readonly isReached: boolean
  /** Whether each guess was right: about one’s own run, and about the story. */
  readonly outcomes: readonly string[]
}

export interface Band {
  readonly tone: Caption['tone']
  /** What is broken, as the stage draws it, also where the act was a help. */
  readonly over: string
  readonly text: string
  readonly why: string
  /** What would be without the act is what the story still asks, so it is asked here. */
  readonly asks: boolean
}

export function bandOf(known: Known): Band {
  const { did, finding, change, caption, isOnlyAct, isNews, hasQuestion, isGoal, isReached, outcomes } = known
  const now = change?.now ?? ''
  const isDrawnRed = caption.tone === 'broken' && isNews && !isReached
  const isBroken = isDrawnRed && finding?.effect !== 'rescue'
  const wouldTell = hasQuestion && finding !== undefined && finding.without.length > 0
  // Only of runs that are alike to the last event, and never before the story's question was answered.
  const isStoryToo =
    isBroken &&
    isOnlyAct &&
    !hasQuestion &&
    !isGoal &&
    finding?.now.some(({ is }) => ['unchanged', 'noClock'].includes(is)) === true
  // What people mind is said once: as what the act has changed.
  const isSaid = now.toLowerCase().includes(caption.text.toLowerCase().replace(/\.$/, ''))
  const isCaption = isBroken && !isSaid
  // Beside a goal nothing says what is so all the same.
  const isBlamed = !isGoal || finding === undefined || ['harm', 'more'].includes(finding.effect)
  const why = [
    ...outcomes,
    isStoryToo ? strings.inStoryToo() : '',
    isCaption && isBlamed ? joined([did, isGoal ? '' : now]) : '',
    wouldTell || (isBroken && isGoal) ? '' : (change?.without ?? ''),
  ]
  return {
    tone: isBroken ? 'broken' : 'plain',
    over: isDrawnRed ? caption.heading : '',
    text: isCaption ? caption.text : joined([did, now]),
    why: joined(why),
    // “And without that?” asks about what was said.
    asks: wouldTell && !isGoal && (isCaption || now !== ''),
  }
}

const joined = (texts: readonly string[]): string => texts.filter(Boolean).join(' ')

/** The act by itself, and that it has changed nothing yet, only wait for what comes of it: neither need be read to its end. */
export const saysWhatCame = (finding: Finding | undefined): finding is Finding =>
  finding !== undefined && finding.effect !== 'nothing'

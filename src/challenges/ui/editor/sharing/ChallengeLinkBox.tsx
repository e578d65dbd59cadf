import { useEffect, useState } from 'react'
import type { CodingChallenge } from '#challenges/levels/challenge.ts'
import { ShareLinkBox } from '#visualizer/share/ui/link/ShareLinkBox.tsx'
import type { ShareLinkResult } from '#visualizer/share/ui/link/useShareLink.ts'
import { createChallengeLink } from './challenge-link.ts'

/** Shows a link that opens `program` in a challenge, or the reason why there is none. */
export function ChallengeLinkBox({ challenge, program }: { challenge: CodingChallenge; program: string }) {
  const [result, setResult] = useState<ShareLinkResult & { readonly program: string }>()
  useEffect(() => {
    let isCurrent = true
    const show = (next: ShareLinkResult) => isCurrent && setResult({ ...next, program })
    createChallengeLink(challenge, program).then(
      (link) => show({ link }),
      (error: unknown) => show({ problem: error instanceof Error ? error.message : String(error) }),
    )
    return () => {
      isCurrent = false
    }
  }, [challenge, program])
  if (result?.program !== program) return null
  if ('problem' in result)
    return <p className="text-14 font-semibold">{`The link could not be created. ${result.problem}`}</p>
  // A submission can be graded whatever its host, but students must be able to open the link to the starter.
  return <ShareLinkBox link={result.link} {...(program === challenge.starter && { title: challenge.title })} />
}

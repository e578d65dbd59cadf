import type { CodingChallenge } from '../../content/challenges/challenge.ts'
import { formatChallengeFile } from '../../runtime/challenge-grading/challenge-file.ts'
import { downloadText, toSafeFileName } from '../../ui/browser/download.ts'
import { Button } from '../../ui/components/Button.tsx'
import { ChallengeLinkBox } from './ChallengeLinkBox.tsx'

/** Lets a lecturer save a challenge as a file, and share a custom challenge without their own program. */
export function ChallengeFileTools({ challenge }: { challenge: CodingChallenge }) {
  const save = () =>
    downloadText(toSafeFileName(challenge.title, 'json'), formatChallengeFile(challenge), 'application/json')
  return (
    <>
      <Button variant="outline" className="text-14" onClick={save}>
        Save challenge as a file
      </Button>
      {challenge.isCustom && (
        <div className="min-w-0 basis-full">
          <p className="mb-2 text-14">
            Send this link to your students. It contains the task, hints and starter code, but not your program.
          </p>
          <ChallengeLinkBox challenge={challenge} program={challenge.starter} />
        </div>
      )}
    </>
  )
}

import { codingChallenges } from '../../../content/challenges/registry.ts'
import type { CodingChallenge } from '../../../content/challenges/challenge.ts'
import { untrustedInputLimits } from '../../../core/engine/input-limits.ts'
import { Button } from '../../../ui/components/Button.tsx'
import { FilePickerButton } from '../../../ui/components/FilePickerButton.tsx'
import { createChallengeLink } from '../../challenge-editor/challenge-link.ts'
import { showFileOrLinkError } from '../../share/link-trust-and-errors.ts'
import { preloadLecturePartInfo } from '../part-info.ts'
import { addLecturePart } from './editor-store.ts'

export const ChallengePicker = () => (
  <section className="pt-6">
    <h3 className="text-18 font-bold">Challenges</h3>
    <p className="max-w-prose text-14 text-muted">
      Each student writes a program and submits a link or a file. To grade the submissions, open the part and choose
      “Programs and files”.
    </p>
    <p className="max-w-prose pt-1 text-14">
      The solutions of the built-in challenges are in Faultline’s public repository, so students can copy them. For
      graded work, consider writing your own challenge file.
    </p>
    <ul className="flex flex-wrap gap-2 py-3 text-14">
      {codingChallenges.map((challenge) => (
        <li key={challenge.id}>
          <Button
            variant="outline"
            aria-label={`Add challenge ${challenge.number}. ${challenge.title}`}
            onClick={() => void addChallenge(challenge).catch(showFileOrLinkError)}
          >
            {challenge.number}. {challenge.title}
          </Button>
        </li>
      ))}
      <li>
        <FilePickerButton
          variant="outline"
          label="Challenge file"
          onFiles={(files) => addChallengeFiles(files).catch(showFileOrLinkError)}
        >
          Add a challenge file…
        </FilePickerButton>
      </li>
    </ul>
  </section>
)

async function addChallenge(challenge: CodingChallenge): Promise<void> {
  const run = await createChallengeLink(challenge, challenge.starter)
  addLecturePart(await preloadLecturePartInfo({ run, minutes: challenge.minutes }), challenge.title)
}

async function addChallengeFiles(files: readonly File[]): Promise<void> {
  const { readChallengeFile } = await import('../../challenge-editor/read-challenge-file.ts')
  for (const file of files) {
    const content = await file.slice(0, untrustedInputLimits.workFileBytes).text()
    await addChallenge(await readChallengeFile(content, file.name))
  }
}

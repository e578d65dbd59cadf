import { Link } from 'wouter'
import { formatPracticeAssignmentFile } from '../../../grading/practice/assignment-file.ts'
import {
  countPracticeQuestions,
  practiceAssignmentLimits,
  type PracticeAssignment,
} from '../../../grading/practice/practice-assignment.ts'
import { encodePracticeLink } from '../../../grading/practice/practice-link.ts'
import { downloadText, toSafeFileName } from '../../../ui/browser/download.ts'
import { Button } from '../../../ui/components/Button.tsx'
import { openGradebook } from '../../gradebook/open-gradebook.ts'
import { getAssignmentUrlPath, CopyableLinkField } from './CopyableLinkField.tsx'
import { strings } from './strings.ts'

/** The lecturer's link and file for an assignment, or the reason why the entries do not make one yet. */
export function OnlineAssignmentSection({ assignment }: { readonly assignment: PracticeAssignment }) {
  const { title, types, questionsPerType } = assignment
  const [count, max] = [countPracticeQuestions(assignment), practiceAssignmentLimits.questions]
  if (types.length === 0) return <p className="text-14 font-semibold">{strings.selectTypes()}</p>
  if (!Number.isInteger(questionsPerType) || questionsPerType < 1 || count > max)
    return (
      <p role="alert" className="text-14 font-semibold text-lost">
        {strings.badCount({ perType: Math.floor(max / types.length), max })}
      </p>
    )
  const link = encodePracticeLink({ kind: 'assignment', assignment })
  const save = () => downloadText(toSafeFileName(title), formatPracticeAssignmentFile(assignment), 'application/json')
  return (
    <>
      <CopyableLinkField label={strings.classLink({ count })} link={link}>
        <Button variant="outline" onClick={save}>
          {strings.saveFile()}
        </Button>
        <Button variant="outline" onClick={() => void openGradebook(assignment)}>
          {strings.grade()}
        </Button>
        <Link href={getAssignmentUrlPath(link)} className="site-link text-14">
          {strings.preview()}
        </Link>
      </CopyableLinkField>
      <p className="text-13 text-muted">{strings.keepFile()}</p>
      <p className="text-14">
        <b>{strings.publicTitle()}</b> {strings.publicAnswers()}
      </p>
    </>
  )
}

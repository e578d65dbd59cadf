import { translate } from '../../lib/i18n.ts'
import { Button } from '../../ui/components/Button.tsx'
import { RadioGroup } from '../../ui/components/Select.tsx'
import { Section } from '../../ui/components/Section.tsx'
import { useWorkspace } from '../../ui/state/usePlayer.ts'
import { tryIt } from './attempt.ts'
import { EssayLink } from './EssayLink.tsx'
import { Sources } from './Sources.tsx'
import { taskOf } from './task.ts'
import { strings } from './strings.ts'
import { tell, useProgress } from './progress/store.ts'

/** What the learner may try, what is to be learnt, and where it comes from. */
export function About() {
  const work = useWorkspace()
  const { origin, isPreset } = work
  const { lesson } = origin
  const task = taskOf(work)
  return (
    <>
      {(task ?? lesson?.goal) !== undefined && (
        <Section title={strings.yourTurn()}>
          <p>{translate(task?.say ?? lesson?.goal ?? '')}</p>
          {task && (
            <Button variant="outline" className="mt-2 text-14" onClick={() => tryIt(work)}>
              {strings.begin()}
            </Button>
          )}
          {task?.hint !== undefined && <Fold title={strings.hint()}>{translate(task.hint)}</Fold>}
          {lesson && <Fold title={strings.principle()}>{translate(lesson.principle)}</Fold>}
        </Section>
      )}
      <EssayLink chapter={origin.chapter} />
      {isPreset && <Telling />}
      <Section title={strings.sources()}>
        <Sources scenario={origin} />
      </Section>
    </>
  )
}

function Fold({ title, children }: { title: string; children: string }) {
  return (
    <details className="text-14">
      <summary className="flex min-h-11 cursor-pointer items-center underline underline-offset-4">{title}</summary>
      <p className="pb-2">{children}</p>
    </details>
  )
}

const choices = [
  { id: 'fading', title: strings.fading },
  { id: 'full', title: strings.inFull },
  { id: 'half', title: strings.half },
  { id: 'none', title: strings.notAtAll },
] as const

/** How much lessons tell by themselves: worked examples fade, unless the learner wants it otherwise. */
function Telling() {
  const telling = useProgress((progress) => progress.telling)
  return (
    <Section title={strings.telling()}>
      <RadioGroup
        label={strings.telling()}
        options={choices.map(({ id, title }) => ({ id, title: title() }))}
        value={telling}
        onChange={tell}
        className="flex-col"
      />
    </Section>
  )
}

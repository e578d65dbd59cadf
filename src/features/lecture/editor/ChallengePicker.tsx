import { challenges } from '../../../content/challenges/registry.ts'
import type { Challenge } from '../../../content/challenges/challenge.ts'
import { buildChallengeScenario } from '../../../runtime/challenge-grading/base-scenario.ts'
import { loadProtocolFor } from '../../../content/protocol-registry.ts'
import { Button } from '../../../ui/components/Button.tsx'
import { translate } from '../../../lib/i18n.ts'
import { createCustomWorkspace } from '../../../ui/state/custom-workspace.ts'
import { linkTo } from '../../share/linkTo.ts'
import { complain } from '../../share/open.ts'
import { learn } from '../part-info.ts'
import { addPart } from './store.ts'
import { strings } from './strings.ts'

/** The rungs of the workshop, each as a part that the audience writes a program for. */
export const ChallengePicker = () => (
  <section className="pt-6">
    <h3 className="text-18 font-bold">{strings.rungs()}</h3>
    <p className="max-w-prose text-14 text-muted">{strings.howRungs()}</p>
    <ul className="flex flex-wrap gap-2 py-3 text-14">
      {challenges.map((rung) => (
        <li key={rung.id}>
          <Button
            variant="outline"
            aria-label={strings.add({ title: translate(rung.title) })}
            onClick={() => void add(rung).catch(complain)}
          >
            {rung.number}. {translate(rung.title)}
          </Button>
        </li>
      ))}
    </ul>
  </section>
)

async function add(rung: Challenge): Promise<void> {
  const setting = buildChallengeScenario(rung, rung.starter)
  const run = await linkTo(await createCustomWorkspace(setting, await loadProtocolFor(setting)))
  addPart(await learn({ run, minutes: rung.minutes }), translate(rung.title))
}

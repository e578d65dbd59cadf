import { Link } from 'wouter'
import { scenarioCards } from '#content/scenario-cards.ts'
import { getScenarioPath, toScenarioId } from '#content/scenario-registry.ts'
import type { QuestionEntry } from '#practice/questions/catalog.ts'

export const RelatedScenarioLink = ({ entry: { scenario, variant } }: { entry: QuestionEntry }) =>
  scenario !== undefined && (
    <Link href={`${getScenarioPath(scenario)}${variant ? `?variant=${variant}` : ''}`} className="site-link text-14">
      {`Scenario: ${scenarioCards.get(toScenarioId(scenario))?.title ?? scenario}`}
    </Link>
  )

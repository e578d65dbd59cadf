import { Link } from 'wouter'
import { scenarioCards } from '#content/scenario-cards.ts'
import { getScenarioPath } from '#content/scenario-registry.ts'
import type { QuestionEntry } from '#practice/questions/catalog.ts'

export const RelatedScenarioLink = ({ entry: { scenario, variant } }: { entry: QuestionEntry }) =>
  scenario !== undefined && (
    <Link href={`${getScenarioPath(scenario)}${variant ? `?variant=${variant}` : ''}`} className="site-link text-14">
      {`Scenario: ${scenarioCards.get(scenario)?.title ?? scenario}`}
    </Link>
  )

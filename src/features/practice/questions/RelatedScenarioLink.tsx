import { Link } from 'wouter'
import { scenarioCards } from '../../../content/scenario-cards.ts'
import { getScenarioPath } from '../../../content/scenario-registry.ts'

export const RelatedScenarioLink = ({ id }: { id: string }) => (
  <Link href={getScenarioPath(id)} className="site-link text-14">
    {`Scenario: ${scenarioCards.get(id)?.title ?? id}`}
  </Link>
)

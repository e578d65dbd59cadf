import type { Scenario } from '#engine/simulator/scenario/schema.ts'
import { ExternalCitationLink } from './ExternalCitationLink.tsx'
import { OutageReport } from './OutageReport.tsx'

/** Lists the papers and articles that a scenario is based on, and how the simulation differs from them. */
export function ScenarioCitations({ scenario }: { scenario: Pick<Scenario, 'sources' | 'model' | 'outage'> }) {
  const { sources, model, outage } = scenario
  return (
    <>
      {outage && <OutageReport outage={outage} model={model} />}
      <ul className="text-14">
        {sources.map(({ title, author, year, url }) => (
          <li key={title}>
            <cite className="not-italic">
              {isHttpUrl(url) ? (
                <ExternalCitationLink url={url} attribution={`${author}, ${year}`}>
                  {title}
                </ExternalCitationLink>
              ) : (
                <>
                  {title}
                  <span className="block pb-1 text-muted">
                    {author}, {year}
                  </span>
                </>
              )}
            </cite>
          </li>
        ))}
      </ul>
      {model && !outage && <p className="mt-2 text-14 text-muted">{`Our model: ${model}`}</p>}
    </>
  )
}

/** Returns true for an HTTP(S) URL. Other schemes in an untrusted scenario, like `javascript:`, can run code. */
const isHttpUrl = (url: string | undefined): url is string => /^https?:\/\//i.test(url ?? '')

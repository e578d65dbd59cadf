import { Link } from 'wouter'
import { recordingCatalog } from '../../content/recording-catalog.ts'
import { getScenarioPath } from '../../content/scenario-registry.ts'
import { translate } from '../../lib/i18n.ts'
import { FilePickerButton } from '../../ui/components/FilePickerButton.tsx'
import { PageHeading } from '../../ui/components/PageHeading.tsx'
import { strings } from './strings.ts'

const COMMAND = 'npm run -s run -- --workload lin-kv \\\n  --faults partition,kill \\\n  --out run.json -- ./my-node'

/** The page that lists the built-in recordings, and explains how to record and open one's own. */
export const RecordingsPage = (heading: { title: string; description: string }) => (
  <div className="site-content">
    <PageHeading {...heading} />
    <div className="grid grid-cols-1 items-start gap-x-12 gap-y-6 laptop:grid-cols-2">
      <section>
        <h2 className="pb-2 text-18 font-bold">{strings.etcd()}</h2>
        <ul>
          {recordingCatalog.map(({ id, title, question }) => (
            <li key={id} className="border-t border-line">
              <Link href={getScenarioPath(id)} className="block py-3 hover:bg-panel">
                <b className="block tablet:text-18">{translate(title)}</b>{' '}
                <span className="text-15 text-muted">{translate(question)}</span>
              </Link>
            </li>
          ))}
        </ul>
      </section>
      <section className="space-y-3">
        <h2 className="text-18 font-bold">{strings.ownProgram()}</h2>
        <p>{strings.ownProgramHint()}</p>
        <pre dir="ltr" className="rounded-card bg-panel p-4 font-mono text-14 whitespace-pre-wrap">
          {COMMAND}
        </pre>
        <p>{strings.dropHint()}</p>
        <FilePickerButton variant="outline" label={strings.file()}>
          {strings.open()}
        </FilePickerButton>
      </section>
    </div>
  </div>
)

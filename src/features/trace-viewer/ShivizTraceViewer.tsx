import { countWithNoun, plural } from '../../lib/format-text.ts'
import { useMemo, useState } from 'react'
import { shivizEventHappensBefore, type ShivizLog, type ShivizEvent } from '../../core/history-formats/read-shiviz.ts'
import { hideShivizHosts } from '../../core/history-formats/shiviz-clock-analysis.ts'
import { Button } from '../../ui/components/Button.tsx'
import { CheckboxGroup } from '../../ui/components/CheckboxGroup.tsx'
import { Collapsible } from '../../ui/components/Collapsible.tsx'
import { downloadText } from '../../ui/browser/download.ts'
import { FullPageDialog } from '../../ui/components/FullPageDialog.tsx'
import { NoticeBar } from '../../ui/notifications/NoticeBar.tsx'
import { closeTraceViewer, useTraceViewerStore, type OpenedShivizTrace } from './trace-store.ts'
import { getShivizEventKey, ShivizTraceChart } from './ShivizTraceChart.tsx'
import { ShareLinkError } from '../../runtime/share-link/error.ts'
import { encodeShivizLink } from '../../runtime/share-link/trace-link.ts'
import { LongTaskProgressBar } from '../../ui/components/LongTaskProgressBar.tsx'
import { ShareLinkBox } from '../share/ShareLinkBox.tsx'
import { ToastBar } from '../../ui/notifications/ToastBar.tsx'

/** Maximum number of events listed. A longer list would slow the page down; users can narrow the search instead. */
const MAX_LISTED = 200

export function ShivizTraceViewer() {
  const open = useTraceViewerStore((state) => state.open)
  return open && <TraceDialog open={open} />
}

/** The hidden hosts and the selected event. They do not carry over to another trace. */
interface ViewState {
  readonly trace: OpenedShivizTrace
  readonly hidden: ReadonlySet<string>
  readonly selectedKey?: string
}

const NO_HOSTS: ReadonlySet<string> = new Set()

function TraceDialog({ open }: { open: OpenedShivizTrace }) {
  const { name, log: fullLog, isFromLink = false, skipped = [] } = open
  const [query, setQuery] = useState('')
  const [stored, setViewState] = useState<ViewState>()
  const viewState: ViewState = stored?.trace === open ? stored : { trace: open, hidden: NO_HOSTS }
  const { hidden, selectedKey } = viewState
  const log = useMemo(() => hideShivizHosts(fullLog, hidden), [fullLog, hidden])
  const messages = useMemo(() => getEdgeKeys(fullLog), [fullLog])
  const selected = log.events.find((event) => getShivizEventKey(event) === selectedKey)
  const setSelected = (event: ShivizEvent) => setViewState({ ...viewState, selectedKey: getShivizEventKey(event) })
  const showHosts = (hosts: readonly string[]) =>
    setViewState({ ...viewState, hidden: new Set(fullLog.hosts.filter((host) => !hosts.includes(host))) })
  const term = query.trim().toLowerCase()
  const isMatch = ({ host, text }: ShivizEvent) => term !== '' && `${host} ${text}`.toLowerCase().includes(term)
  const listed = term === '' ? log.events : log.events.filter(isMatch)
  return (
    <FullPageDialog
      label={`Trace of ${name}`}
      title={name}
      subtitle={
        isFromLink
          ? `User-created content from a shared link, not part of Faultline · ${describeLogSize(fullLog)}`
          : describeLogSize(fullLog)
      }
      onClose={closeTraceViewer}
      actions={
        <Button variant="filled" className="text-14" aria-keyshortcuts="Escape" onClick={closeTraceViewer}>
          Back to the run
        </Button>
      }
    >
      <div className="flex min-h-0 flex-1 flex-col laptop:flex-row">
        <ShivizTraceChart
          log={log}
          isIndirect={(sender, receiver) => !messages.has(getEdgeKey(sender, receiver))}
          selected={selected}
          isMatch={isMatch}
          onSelect={setSelected}
        />
        <aside className="flex min-h-0 shrink-0 flex-col overflow-y-auto border-line bg-panel p-4 max-laptop:h-1/2 max-laptop:border-t laptop:w-90 laptop:border-s">
          {skipped.length > 0 && (
            <p className="mb-2 text-14 [overflow-wrap:anywhere]">{`Skipped because no vector clocks were found: ${skipped.join(', ')}`}</p>
          )}
          <ShareTrace {...open} />
          <Collapsible id="hosts" title={`Hosts: ${log.hosts.length} of ${fullLog.hosts.length} shown`}>
            <div className="max-h-56 overflow-y-auto [overflow-wrap:anywhere]">
              <CheckboxGroup
                label="Hosts to show"
                isLabelHidden
                options={fullLog.hosts.map((host) => ({ value: host, label: host }))}
                selected={log.hosts}
                onChange={showHosts}
              />
            </div>
          </Collapsible>
          {hidden.size > 0 && (
            <p className="mb-2 text-14 text-muted">
              A dashed line is a causal path through hidden hosts. The counts do not include hidden events.
            </p>
          )}
          <EventDetails event={selected} open={{ ...open, log }} />
          <input
            type="search"
            aria-label="Find events"
            placeholder="Find events"
            value={query}
            onChange={({ target }) => setQuery(target.value)}
            className="mt-3 min-h-11 shrink-0 rounded-cell border-[1.5px] border-border bg-bg px-3 text-16"
          />
          <output className="py-1 text-14 text-muted">
            {listed.length > MAX_LISTED
              ? `First ${MAX_LISTED} of ${listed.length} events`
              : countWithNoun(listed.length, 'event')}
          </output>
          <ul aria-label="Events" className="min-h-33 flex-1 overflow-y-auto">
            {listed.slice(0, MAX_LISTED).map((event) => (
              <li key={getShivizEventKey(event)}>
                <Button
                  variant="bare"
                  aria-pressed={event === selected}
                  className="w-full justify-start! text-start text-14 aria-pressed:bg-bg"
                  onClick={() => setSelected(event)}
                >
                  <span className="min-w-0 truncate">{`${event.host}: ${event.text}`}</span>
                </Button>
              </li>
            ))}
          </ul>
        </aside>
      </div>
      <LongTaskProgressBar />
      <ToastBar />
      <NoticeBar />
    </FullPageDialog>
  )
}

const getEdgeKey = (sender: ShivizEvent, receiver: ShivizEvent): string =>
  `${getShivizEventKey(sender)}\n${getShivizEventKey(receiver)}`

const getEdgeKeys = ({ events }: ShivizLog): ReadonlySet<string> =>
  new Set(events.flatMap((event) => event.from.map((index) => getEdgeKey(events[index] ?? event, event))))

function EventDetails({ event, open }: { event: ShivizEvent | undefined; open: OpenedShivizTrace }) {
  const { log, files } = open
  if (!event) return <p className="text-14 text-muted">Select an event to see its possible causes and effects.</p>
  const file = files?.[event.file ?? -1]
  const before = log.events.filter((other) => shivizEventHappensBefore(other, event)).length
  const after = log.events.filter((other) => shivizEventHappensBefore(event, other)).length
  return (
    <div aria-live="polite">
      <h2 className="text-18 font-bold [overflow-wrap:anywhere]">{`${event.host}: ${event.text}`}</h2>
      <p className="text-14 text-muted">{file === undefined ? `line ${event.line}` : `${file}, line ${event.line}`}</p>
      <ul className="mt-2 text-16">
        <li>{plural(before, `${before} event happens before this one`, `${before} events happen before this one`)}</li>
        <li>{plural(after, `${after} event happens after this one`, `${after} events happen after this one`)}</li>
        <li>
          {plural(
            log.events.length - before - after - 1,
            `${log.events.length - before - after - 1} event is concurrent with this one`,
            `${log.events.length - before - after - 1} events are concurrent with this one`,
          )}
        </li>
      </ul>
    </div>
  )
}

function describeLogSize({ events, hosts, skipped }: ShivizLog): string {
  const size = plural(
    events.length,
    `${events.length} event on ${countWithNoun(hosts.length, 'host')}`,
    `${events.length} events on ${countWithNoun(hosts.length, 'host')}`,
  )
  return skipped.length === 0 ? size : `${size} · ${countWithNoun(skipped.length, 'line skipped', 'lines skipped')}`
}

const toShivizText = ({ events }: ShivizLog) =>
  [
    String.raw`^(?<host>.*?) (?<clock>{.*})\n(?<event>.*)`,
    '',
    ...events.flatMap(({ host, clock, text }) => [`${host} ${JSON.stringify(clock)}`, text]),
  ].join('\n')

function ShareTrace({ name, log }: OpenedShivizTrace) {
  const [link, setLink] = useState<string | null>()
  return (
    <div className="pb-1">
      <div className="mb-2 flex flex-wrap gap-2">
        <Button variant="outline" className="text-14" onClick={() => setLink(tryEncodeLink(name, log) ?? null)}>
          Link to this trace
        </Button>
        <Button
          variant="outline"
          className="text-14"
          onClick={() => downloadText(`${name}.shiviz.log`, toShivizText(log), 'text/plain')}
        >
          Save for ShiViz
        </Button>
      </div>
      {link === null && (
        <output className="text-14 text-muted">
          This trace is too large for a link. Save it as a file and share the file instead.
        </output>
      )}
      {link && <ShareLinkBox link={link} title={name} />}
    </div>
  )
}

function tryEncodeLink(name: string, { events }: ShivizLog): string | undefined {
  try {
    return encodeShivizLink({ name, events })
  } catch (error) {
    if (!(error instanceof ShareLinkError)) throw error
    return undefined
  }
}

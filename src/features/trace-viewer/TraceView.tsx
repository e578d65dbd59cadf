import { useMemo, useState } from 'react'
import { happensBefore, type ShivizLog, type LogEvent } from '../../core/history-formats/read-shiviz.ts'
import { hideHosts } from '../../core/history-formats/vector-clocks.ts'
import { Button } from '../../ui/components/Button.tsx'
import { CheckboxGroup } from '../../ui/components/CheckboxGroup.tsx'
import { Collapsible } from '../../ui/components/Collapsible.tsx'
import { downloadText } from '../../ui/browser/download.ts'
import { FullPageDialog } from '../../ui/components/FullPageDialog.tsx'
import { NoticeBar } from '../../ui/notifications/NoticeBar.tsx'
import { strings as saysShare } from '../share/strings.ts'
import { closeTrace, useTrace, type OpenTrace } from './store.ts'
import { nameOf, TraceChart } from './TraceChart.tsx'
import { strings } from './strings.ts'
import { LinkError } from '../../runtime/share-link/error.ts'
import { encodeTraceLink } from '../../runtime/share-link/trace-link.ts'
import { LongTaskProgress } from '../../ui/components/LongTaskProgress.tsx'
import { LinkBox } from '../share/LinkBox.tsx'
import { ToastBar } from '../../ui/notifications/ToastBar.tsx'

/** More would slow the page down; whoever looks for one types another letter. */
const listedMost = 200

/** A log of somebody's own, to look at. */
export function TraceView() {
  const open = useTrace((state) => state.open)
  return open && <Trace open={open} />
}

/** The user's choices, which do not carry over to another trace. */
interface Choices {
  readonly of: OpenTrace
  readonly hidden: ReadonlySet<string>
  /** The name of the selected event. */
  readonly selectedName?: string
}

const NO_HOSTS: ReadonlySet<string> = new Set()

function Trace({ open }: { open: OpenTrace }) {
  const { name, log: whole, isSent = false, skipped = [] } = open
  const [query, setQuery] = useState('')
  const [stored, setChoices] = useState<Choices>()
  const choices: Choices = stored?.of === open ? stored : { of: open, hidden: NO_HOSTS }
  const { hidden, selectedName } = choices
  const log = useMemo(() => hideHosts(whole, hidden), [whole, hidden])
  const messages = useMemo(() => edgesOf(whole), [whole])
  const selected = log.events.find((event) => nameOf(event) === selectedName)
  const setSelected = (event: LogEvent) => setChoices({ ...choices, selectedName: nameOf(event) })
  const showHosts = (hosts: readonly string[]) =>
    setChoices({ ...choices, hidden: new Set(whole.hosts.filter((host) => !hosts.includes(host))) })
  const sought = query.trim().toLowerCase()
  const isFound = ({ host, text }: LogEvent) => sought !== '' && `${host} ${text}`.toLowerCase().includes(sought)
  const listed = sought === '' ? log.events : log.events.filter(isFound)
  return (
    <FullPageDialog
      label={strings.traceOf({ file: name })}
      title={name}
      subtitle={isSent ? `${saysShare.fromLink()} · ${sizeText(whole)}` : sizeText(whole)}
      onClose={closeTrace}
      actions={
        <Button variant="filled" className="text-14" aria-keyshortcuts="Escape" onClick={closeTrace}>
          {strings.backToTheRun()}
        </Button>
      }
    >
      <div className="flex min-h-0 flex-1 flex-col laptop:flex-row">
        <TraceChart
          log={log}
          isIndirect={(sender, receiver) => !messages.has(edgeName(sender, receiver))}
          selected={selected}
          isFound={isFound}
          onSelect={setSelected}
        />
        <aside className="flex min-h-0 shrink-0 flex-col overflow-y-auto border-line bg-panel p-4 max-laptop:h-1/2 max-laptop:border-t laptop:w-90 laptop:border-s">
          {skipped.length > 0 && (
            <p className="mb-2 text-14 [overflow-wrap:anywhere]">{strings.skipped({ files: skipped.join(', ') })}</p>
          )}
          <PassOn {...open} />
          <Collapsible id="hosts" title={strings.shownHosts({ shown: log.hosts.length, count: whole.hosts.length })}>
            <div className="max-h-56 overflow-y-auto [overflow-wrap:anywhere]">
              <CheckboxGroup
                label={strings.hostsToShow()}
                isLabelHidden
                options={whole.hosts.map((host) => ({ value: host, label: host }))}
                selected={log.hosts}
                onChange={showHosts}
              />
            </div>
          </Collapsible>
          {hidden.size > 0 && <p className="mb-2 text-14 text-muted">{strings.hiddenHosts()}</p>}
          <Chosen event={selected} open={{ ...open, log }} />
          <input
            type="search"
            aria-label={strings.search()}
            placeholder={strings.search()}
            value={query}
            onChange={({ target }) => setQuery(target.value)}
            className="mt-3 min-h-11 shrink-0 rounded-cell border-[1.5px] border-border bg-bg px-3 text-16"
          />
          <output className="py-1 text-14 text-muted">
            {listed.length > listedMost
              ? strings.firstOf({ shown: listedMost, count: listed.length })
              : strings.found({ count: listed.length })}
          </output>
          <ul aria-label={strings.events()} className="min-h-33 flex-1 overflow-y-auto">
            {listed.slice(0, listedMost).map((event) => (
              <li key={nameOf(event)}>
                <Button
                  variant="bare"
                  aria-pressed={event === selected}
                  className="w-full justify-start! text-start text-14 aria-pressed:bg-bg"
                  onClick={() => setSelected(event)}
                >
                  <span className="min-w-0 truncate">{strings.eventOf({ host: event.host, text: event.text })}</span>
                </Button>
              </li>
            ))}
          </ul>
        </aside>
      </div>
      <LongTaskProgress />
      <ToastBar />
      <NoticeBar />
    </FullPageDialog>
  )
}

const edgeName = (sender: LogEvent, receiver: LogEvent): string => `${nameOf(sender)}\n${nameOf(receiver)}`

const edgesOf = ({ events }: ShivizLog): ReadonlySet<string> =>
  new Set(events.flatMap((event) => event.from.map((place) => edgeName(events[place] ?? event, event))))

/** What the clocks tell of one event. */
function Chosen({ event, open }: { event: LogEvent | undefined; open: OpenTrace }) {
  const { log, files } = open
  if (!event) return <p className="text-14 text-muted">{strings.choose()}</p>
  const file = files?.[event.file ?? -1]
  const before = log.events.filter((other) => happensBefore(other, event)).length
  const after = log.events.filter((other) => happensBefore(event, other)).length
  return (
    <div aria-live="polite">
      <h2 className="text-18 font-bold [overflow-wrap:anywhere]">
        {strings.eventOf({ host: event.host, text: event.text })}
      </h2>
      <p className="text-14 text-muted">
        {file === undefined ? strings.line({ number: event.line }) : strings.lineOf({ file, number: event.line })}
      </p>
      <ul className="mt-2 text-16">
        <li>{strings.before({ count: before })}</li>
        <li>{strings.after({ count: after })}</li>
        <li>{strings.apart({ count: log.events.length - before - after - 1 })}</li>
      </ul>
    </div>
  )
}

function sizeText({ events, hosts, skipped: unread }: ShivizLog): string {
  const size = strings.eventsOfHosts({ count: events.length, hosts: strings.hosts({ count: hosts.length }) })
  return unread.length === 0 ? size : `${size} · ${strings.leftOut({ count: unread.length })}`
}

/** As ShiViz reads it, and this page again. */
const textOf = ({ events }: ShivizLog) =>
  [
    String.raw`^(?<host>.*?) (?<clock>{.*})\n(?<event>.*)`,
    '',
    ...events.flatMap(({ host, clock, text }) => [`${host} ${JSON.stringify(clock)}`, text]),
  ].join('\n')

/** The whole trace as a link, or as a file where it is too large for one. */
function PassOn({ name, log }: OpenTrace) {
  const [link, setLink] = useState<string | null>()
  return (
    <div className="pb-1">
      <div className="mb-2 flex flex-wrap gap-2">
        <Button variant="outline" className="text-14" onClick={() => setLink(linkTo(name, log) ?? null)}>
          {strings.makeLink()}
        </Button>
        <Button
          variant="outline"
          className="text-14"
          onClick={() => downloadText(`${name}.shiviz.log`, textOf(log), 'text/plain')}
        >
          {strings.save()}
        </Button>
      </div>
      {link === null && <output className="text-14 text-muted">{strings.tooLarge()}</output>}
      {link && <LinkBox link={link} title={name} />}
    </div>
  )
}

/** Undefined for what is too large for any link. */
function linkTo(name: string, { events }: ShivizLog): string | undefined {
  try {
    return encodeTraceLink({ name, events })
  } catch (error) {
    if (!(error instanceof LinkError)) throw error
    return undefined
  }
}

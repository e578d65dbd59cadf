import { DrawerPanel } from '../../ui/components/DrawerPanel.tsx'
import { Section } from '../../ui/components/Section.tsx'
import { defineStrings } from '../../lib/i18n.ts'

const says = defineStrings('programInterface', {
  title: 'What a program can say',
  about:
    'Every server runs the same program, in plain JavaScript. It begins anew with each event: only state and disk remember anything.',
  knows: 'What a server knows',
  state: 'Plain data: numbers, texts, lists, objects. A crash puts it back to what is written here.',
  disk: 'The same, but it survives a crash. It is written before anything is sent.',
  ids: 'The name of this server, the list of the others, and the smallest number that is more than half of all.',
  clock: 'The clock of this server, which may be wrong, and chance that is the same in every replay.',
  top: 'At the top: what it answers to',
  serve: 'A client asks. The request has id, op, key, value and client; it may be kept and answered later.',
  on: 'Another server has sent this.',
  start: 'This server has started, or started again.',
  every: 'Again and again, after so many milliseconds. With [300, 600], each time after a time between the two.',
  timer: 'Runs once, so many ms after you call start with its name.',
  inside: 'In a handler: what it does',
  send: 'To one server or a list of them. A message has only the fields that you give it, and may be late, lost or doubled.',
  reply: 'Tells the client that it is done.',
  refuse: 'Tells the client that nothing was done, and whom to ask instead, if you know.',
  timers: 'Lets an every count anew; starts a timer; stops either.',
  note: 'Says something in the run, where you would use console.log.',
  shown: 'What the page shows and judges',
  role: "A leader has exactly the role 'leader', and its term is a number in disk.term or state.term. Set role and term at the top. No term may have two leaders.",
  holds:
    'Names the field of state or disk in which the checks look for writes. Store each request with its id, as the entry or inside it. The optional second field is the number of committed entries.',
  setting: 'A number that can be turned under Script.',
  keys: 'Keys',
  tab: 'Leaves the editor. The lab’s letters are keys only outside it.',
  indent: 'Indents less, or more. On a Mac, ⌘ stands for Ctrl.',
  next: 'Goes to the next time that the line with the cursor is at work.',
})

type Entry = readonly [code: string, means: () => string]

const parts: readonly (readonly [title: () => string, ...entries: Entry[]])[] = [
  [
    says.knows,
    ['state = { count: 0 }', says.state],
    ['disk = { notes: [] }', says.disk],
    ['me, peers, most', says.ids],
    ['Date.now(), Math.random()', says.clock],
  ],
  [
    says.top,
    ["serve('write', (request) => { … })", says.serve],
    ["on('news', (message, from) => { … })", says.on],
    ["on('start', () => { … })", says.start],
    ["every('gossip', 100, () => { … })", says.every],
    ["timer('late', () => { … })", says.timer],
  ],
  [
    says.inside,
    ["send(peers, 'news', { value: 4 })", says.send],
    ['reply(request, value)', says.reply],
    ['refuse(request, leader)', says.refuse],
    ["restart('gossip')\nstart('late', 200)\nstop('late')", says.timers],
    ["note('I have ' + state.count)", says.note],
  ],
  [
    says.shown,
    ["state.role = 'leader'", says.role],
    ["holds('log', 'done')", says.holds],
    ["const ms = setting('patience', 300)", says.setting],
  ],
  [says.keys, ['Tab', says.tab], ['Ctrl + [, Ctrl + ]', says.indent], ['Ctrl + Enter', says.next]],
]

/** The whole interface, beside the program. */
export const Reference = ({ onClose }: { onClose: () => void }) => (
  <DrawerPanel title={says.title()} onClose={onClose}>
    {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- it has no button from which the keys could scroll it */}
    <p tabIndex={0} className="mb-4 text-14">
      {says.about()}
    </p>
    {parts.map(([title, ...entries]) => (
      <Section key={title()} title={title()}>
        <dl className="text-14">
          {entries.map(([code, means]) => (
            <div key={code} className="mb-2">
              <dt dir="ltr" className="font-mono font-semibold whitespace-pre-wrap">
                {code}
              </dt>
              <dd className="text-muted">{means()}</dd>
            </div>
          ))}
        </dl>
      </Section>
    ))}
  </DrawerPanel>
)

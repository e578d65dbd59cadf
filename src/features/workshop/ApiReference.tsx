import { DrawerPanel } from '../../ui/components/DrawerPanel.tsx'
import { TitledSection } from '../../ui/components/TitledSection.tsx'
import { defineStrings } from '../../lib/i18n.ts'

const strings = defineStrings('programInterface', {
  title: 'What a program can say',
  about:
    'Every server runs the same program, in plain JavaScript. It begins anew with each event: only state and disk remember anything.',
  valuesSection: 'What a server knows',
  state: 'Plain data: numbers, texts, lists, objects. A crash puts it back to what is written here.',
  disk: 'The same, but it survives a crash. It is written before anything is sent.',
  ids: 'The name of this server, the list of the others, and the smallest number that is more than half of all.',
  clock: 'The clock of this server, which may be wrong, and chance that is the same in every replay.',
  handlersSection: 'At the top: what it answers to',
  serve: 'A client asks. The request has id, op, key, value and client; it may be kept and answered later.',
  on: 'Another server has sent this.',
  start: 'This server has started, or started again.',
  every: 'Again and again, after so many milliseconds. With [300, 600], each time after a time between the two.',
  timer: 'Runs once, so many ms after you call start with its name.',
  effectsSection: 'In a handler: what it does',
  send: 'To one server or a list of them. A message has only the fields that you give it, and may be late, lost or doubled.',
  reply: 'Tells the client that it is done.',
  refuse: 'Tells the client that nothing was done, and whom to ask instead, if you know.',
  timers: 'Lets an every count anew; starts a timer; stops either.',
  note: 'Says something in the run, where you would use console.log.',
  conventionsSection: 'What the page shows and judges',
  role: "A leader has exactly the role 'leader', and its term is a number in disk.term or state.term. Set role and term at the top. No term may have two leaders.",
  holds:
    'Names the field of state or disk in which the checks look for writes. Store each request with its id, as the entry or inside it. The optional second field is the number of committed entries.',
  setting: 'A number that can be turned under Script.',
  keys: 'Keys',
  tab: 'Leaves the editor. The lab’s letters are keys only outside it.',
  indent: 'Indents less, or more. On a Mac, ⌘ stands for Ctrl.',
  nextExecution: 'Goes to the next time that the line with the cursor is at work.',
})

type ReferenceEntry = readonly [code: string, means: () => string]

const sections: readonly (readonly [title: () => string, ...entries: ReferenceEntry[]])[] = [
  [
    strings.valuesSection,
    ['state = { count: 0 }', strings.state],
    ['disk = { notes: [] }', strings.disk],
    ['me, peers, most', strings.ids],
    ['Date.now(), Math.random()', strings.clock],
  ],
  [
    strings.handlersSection,
    ["serve('write', (request) => { … })", strings.serve],
    ["on('news', (message, from) => { … })", strings.on],
    ["on('start', () => { … })", strings.start],
    ["every('gossip', 100, () => { … })", strings.every],
    ["timer('late', () => { … })", strings.timer],
  ],
  [
    strings.effectsSection,
    ["send(peers, 'news', { value: 4 })", strings.send],
    ['reply(request, value)', strings.reply],
    ['refuse(request, leader)', strings.refuse],
    ["restart('gossip')\nstart('late', 200)\nstop('late')", strings.timers],
    ["note('I have ' + state.count)", strings.note],
  ],
  [
    strings.conventionsSection,
    ["state.role = 'leader'", strings.role],
    ["holds('log', 'done')", strings.holds],
    ["const ms = setting('patience', 300)", strings.setting],
  ],
  [strings.keys, ['Tab', strings.tab], ['Ctrl + [, Ctrl + ]', strings.indent], ['Ctrl + Enter', strings.nextExecution]],
]

export const ApiReference = ({ onClose }: { onClose: () => void }) => (
  <DrawerPanel title={strings.title()} onClose={onClose}>
    {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- the panel has no other focusable element for keyboard scrolling */}
    <p tabIndex={0} className="mb-4 text-14">
      {strings.about()}
    </p>
    {sections.map(([title, ...entries]) => (
      <TitledSection key={title()} title={title()}>
        <dl className="text-14">
          {entries.map(([code, description]) => (
            <div key={code} className="mb-2">
              <dt dir="ltr" className="font-mono font-semibold whitespace-pre-wrap">
                {code}
              </dt>
              <dd className="text-muted">{description()}</dd>
            </div>
          ))}
        </dl>
      </TitledSection>
    ))}
  </DrawerPanel>
)

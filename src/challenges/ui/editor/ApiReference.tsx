import { SideDrawer } from '#visualizer/base/ui/components/SideDrawer.tsx'
import { TitledSection } from '#visualizer/base/ui/components/TitledSection.tsx'

type ReferenceEntry = readonly [code: string, description: string]

const sections: readonly (readonly [title: string, ...entries: ReferenceEntry[]])[] = [
  [
    'Variables',
    [
      'state = { count: 0 }',
      'The server’s memory. It can contain numbers, strings, arrays and objects. A crash resets it to this initial value.',
    ],
    [
      'disk = { log: [] }',
      'Durable storage that survives a crash. Changes are saved before any of the handler’s messages are sent.',
    ],
    [
      'me, peers, majority',
      'This server’s ID, the IDs of the other servers, and the size of a majority (2 of 3 servers, or 3 of 5).',
    ],
    [
      'Date.now(), Math.random()',
      'This server’s clock, which may be skewed, and random numbers that are the same in every replay.',
    ],
  ],
  [
    'Handlers (declare at the top level)',
    [
      "serve('write', (request) => { … })",
      'Handles a client request. The request has the fields id, op, key, value and client. You can store it and reply later.',
    ],
    ["on('update', (message, from) => { … })", 'Handles a message from another server.'],
    ["on('start', () => { … })", 'Runs when the server starts or restarts.'],
    [
      "every('gossip', 100, () => { … })",
      'Runs repeatedly at the given interval, in milliseconds. With [300, 600], each interval is chosen at random from that range.',
    ],
    [
      "timer('retry', () => { … })",
      'Declares a one-shot timer. Call start with its name and a delay in milliseconds to schedule it.',
    ],
  ],
  [
    'Actions (call inside a handler)',
    [
      "send(peers, 'update', { value: 4 })",
      'Sends a message to one server or an array of servers. The message contains only the fields that you pass. It may be delayed, lost or duplicated.',
    ],
    ['reply(request, value)', 'Sends a success response to the client, with an optional value.'],
    [
      'refuse(request, leader)',
      'Rejects the request and tells the client that it had no effect. The optional second argument is the server that the client should try next.',
    ],
    [
      "restart('gossip')\nstart('retry', 200)\nstop('retry')",
      'Use restart to reset a repeating timer, start to schedule a one-shot timer, and stop to cancel either kind.',
    ],
    ["note('count is ' + state.count)", 'Adds a line to the event log. Use it instead of console.log.'],
  ],
  [
    'Guarantees and settings',
    [
      "state.role = 'leader'",
      "A leader must set its role to exactly 'leader' and store its term as a number in disk.term or state.term. Initialize the role and the term at the top level. Each term must have at most one leader.",
    ],
    [
      "track('log', 'commitIndex')",
      'Tells Faultline which field of state or disk holds the writes. Store each request with its id, either as an entry or inside one. The optional second argument names the field that holds the number of committed entries.',
    ],
    ["const ms = setting('timeout', 300)", 'Declares a numeric setting that you can change on the Setup tab.'],
  ],
  [
    'Keyboard shortcuts',
    ['Tab', 'Moves the focus out of the editor. The simulator’s single-key shortcuts work only outside the editor.'],
    ['Ctrl + [, Ctrl + ]', 'Decreases or increases the indentation. On a Mac, use ⌘ instead of Ctrl.'],
    ['Ctrl + Enter', 'Jumps to the next time the current line runs.'],
  ],
]

export const ApiReference = ({ onClose }: { onClose: () => void }) => (
  <SideDrawer title="API reference" onClose={onClose}>
    {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- the panel has no other focusable element for keyboard scrolling */}
    <p tabIndex={0} className="mb-4 text-14">
      Every server runs the same JavaScript program. Only state and disk persist between events. All other variables are
      reset.
    </p>
    {sections.map(([title, ...entries]) => (
      <TitledSection key={title} title={title}>
        <dl className="text-14">
          {entries.map(([code, description]) => (
            <div key={code} className="mb-2">
              <dt translate="no" className="font-mono font-semibold whitespace-pre-wrap">
                {code}
              </dt>
              <dd className="text-muted">{description}</dd>
            </div>
          ))}
        </dl>
      </TitledSection>
    ))}
  </SideDrawer>
)

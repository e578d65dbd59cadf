import { msToMicros, type Intervention, type WorldSnapshot } from '#kit'
import type { Algorithm, AlgorithmSandbox } from '#protocols/sandbox-kit/definition.ts'
import { click, crash, note, wait, type Limit, type TaskStep } from '#protocols/sandbox-kit/tasks.ts'
import type { NoteName } from '../../spec.ts'

export const algorithm: Algorithm = {
  name: 'Locks and fencing tokens',
  keywords: 'leases',
  summary: 'The storage server rejects a write whose token is lower than one it has already seen.',
  scenarios: ['locks-and-fencing-tokens', 'leases-and-clock-jumps'],
  aliases: ['distributed locks', 'lock service'],
  terms: {
    'wall clock': 'a clock that shows the time of day, and jumps forward or back when it is set',
    'monotonic clock': 'a clock that never jumps, so it is suitable for measuring durations',
    'fencing token':
      'a number that increases each time a lock is granted, so that the storage service can reject writes from a previous lock holder',
  },
}

/** Returns the clients in turn, and skips one that is busy, paused or crashed if the other is not. */
function pickClient(count: number, { nodes }: WorldSnapshot): string {
  const idle = nodes.filter(({ state, client }) => client && state.up === 'up' && state.leaf.path === 'idle')
  return idle[count % idle.length]?.state.id ?? `c${1 + (count % 2)}`
}

/** A forward jump of the lock service's wall clock shows only if one client holds the lock and another wants it. */
function competeForLock(count: number, world: WorldSnapshot, action: Intervention | undefined) {
  const service = world.nodes.find(({ client }) => !client)
  const isJump = action?.do === 'skew' && action.node === service?.state.id
  const isForward = isJump && msToMicros(action.offsetMs) > service.clock.offset
  if (!isForward || service.state.up !== 'up' || world.config['leaseClock'] !== 'wall') return []

  const clients = world.nodes.filter(({ client, state }) => client && state.up === 'up')
  return clients.map(({ state }, i) => ({ op: 'edit', client: state.id, key: 'file', value: count + i }))
}

const pauseAna: readonly TaskStep<NoteName>[] = [
  { do: 'pause', node: 'c1' },
  note(['wrote', 'wroteUnchecked']),
  wait(60),
  { do: 'resume', node: 'c1' },
]

const uncheckedTokens: Limit<NoteName> = {
  title: 'Storage that ignores tokens',
  text: 'Use Set up to switch off fencing. Pause Ana before her write, and resume her after Ben’s.',
  rulesOff: ['fencing'],
  setUp: [note('checked', { node: 'c1' }), wait(20)],
  steps: pauseAna,
  violates: 'no-lost-update',
  answer:
    'A lease cannot stop a paused client: unless the storage checks fencing tokens, a late write overwrites a newer one.',
}

const serviceCrash: Limit<NoteName> = {
  title: 'Lock service crash',
  text: 'Kill the lock service, then click Edit. Does the client get the lock?',
  steps: [crash('n1'), click('Edit')],
  settleMs: 800,
  never: ['granted'],
  answer:
    'A lock service on one server is a single point of failure: while it is down, no client can acquire the lock.',
  remedy: 'raft',
}

export const sandbox: AlgorithmSandbox<NoteName> = {
  source: 'Burrows, 2006; Kleppmann, 2016',
  figure: { diagram: true, outerLanes: ['n1', 'n2'], startMs: 1100, spanMs: 1580 },
  // One file needs only the lock service and one storage server.
  sizes: [2],
  defaultSize: 2,
  settings: [{ knob: 'leaseClock', label: 'Leases' }],
  setup: () => ({
    protocol: 'lock-service',
    nodes: [
      { id: 'n1', name: 'Locks', at: [0.5, 0.2] },
      { id: 'n2', name: 'Storage', at: [0.5, 0.76] },
    ],
    clients: [
      { id: 'c1', name: 'Ana', at: [0.2, 0.48] },
      { id: 'c2', name: 'Ben', at: [0.8, 0.48] },
    ],
    // The delay before the write is long enough to pause the client after its lease check.
    knobs: { leaseMs: 500, workMs: 20, prepareMs: 80, askAgainMs: 700, clientTimeoutMs: 3000 },
    network: { delayMs: [58, 62], clientDelayMs: [58, 62] },
    pace: 110,
    workload: [
      { atMs: 0, client: 'c1', op: 'edit', key: 'file', value: 'a' },
      { atMs: 530, client: 'c2', op: 'edit', key: 'file', value: 'b' },
      { atMs: 1280, client: 'c2', op: 'read', key: 'file' },
    ],
    // Ana is paused between her lease check and her write, until Ben has written.
    script: [
      { atMs: 300, do: 'pause', node: 'c1' },
      { atMs: 1150, do: 'resume', node: 'c1' },
    ],
  }),
  requests: [
    {
      label: 'Edit',
      create: (count, world) => [{ op: 'edit', client: pickClient(count, world), key: 'file', value: count }],
    },
    { label: 'Read', create: (count, world) => [{ op: 'read', client: pickClient(count, world), key: 'file' }] },
  ],
  // Acquiring the lock takes up to 124 ms.
  leadUp: { ms: 130, create: competeForLock },
  keyEvents: ['sendsLate', 'refused', 'clientRefused'],
  tasks: [
    {
      text: 'Click Edit. Follow the token to the storage.',
      steps: [click('Edit'), note('granted'), note('wrote')],
    },
    {
      text: 'Before Ana’s write, select Ana, More, Pause. Resume her after Ben’s. Is hers stored?',
      setUp: [note('checked', { node: 'c1' }), wait(20)],
      steps: [...pauseAna, note('refused')],
      answer: 'The storage has seen token {seen}, so it rejects the request with token {token}.',
    },
    uncheckedTokens,
  ],
  limits: [uncheckedTokens, serviceCrash],
}

import { defineStrings } from '../../lib/i18n.ts'

export const strings = defineStrings('recording', {
  source: 'Recording of {source}',
  whatIsReal:
    'The servers were real processes. Faultline provided the network, the clients and the faults. It recorded what each process wrote, but not its memory or its disk.',
  whatToLookFor: 'What to look for',
  faults: 'Faults',
  noFaults: 'No faults were injected.',
  simulate: 'Inject your own faults into simulated Raft',
  sameInEtcd: 'The same in etcd',
  otherRecordings: 'Other recordings',

  log: 'Log (stderr)',
  messages: 'Messages',
  showMessages: 'Show messages',
  noLines: 'Nothing has been recorded for this node yet.',
  earlierLines: 'Rewind to see earlier lines.',
  sent: '↑ {type} to {node}',
  received: '↓ {type} from {node}',
  heartbeats: { one: '{count} heartbeat message', other: '{count} heartbeat messages' },
  restarted: 'A new process was started.',

  etcd: 'A real etcd cluster',
  ownProgram: 'Your own program',
  ownProgramHint:
    'Faultline can run a program in any language that uses Maelstrom’s protocol, such as a Gossip Glomers solution. Run this command in a checkout of Faultline:',
  dropHint: 'Then drop run.json on any page, or open it here. The file docs/real-programs.md has a tutorial.',
  open: 'Open a recording',
  file: 'Recording file',
  missingFile: 'The page does not have the file of this recording. Open the file again.',
})

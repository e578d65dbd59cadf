import { defineSpec, message, type Micros, type NodeId } from '#kit'
import type { Metadata } from './metadata.ts'

const only = { manager: ['controller'] }
const duration = { kind: 'number', min: 1, max: 60_000, unit: 'ms', only } as const

export const controllerSpec = defineSpec({
  messages: {
    brokerHeartbeat: message<{ incarnation: Micros; version: number }>('session heartbeat', () => ({
      text: 'session heartbeat',
      routine: true,
    })),
    alterIsr: message<{ isr: readonly NodeId[]; version: number }>('ISR request'),
    isrUpdate: message<{ metadata: Metadata }>('metadata'),
  },
  timers: ['brokerHeartbeat', 'brokerSession'],
  settings: {
    acks: {
      kind: 'choice',
      default: 'all',
      choices: ['1', 'all'],
      only,
      label: 'Required acknowledgements',
      help: 'Kafka’s acks. 1: the primary replies at once. all: it waits for all in-sync replicas (ISR), which may be only itself.',
    },
    minIsr: {
      kind: 'number',
      default: 1,
      min: 1,
      max: 5,
      step: 1,
      only,
      label: 'Minimum in-sync replicas',
      help: 'Kafka’s min.insync.replicas. With a smaller ISR, nothing is committed, and writes with acks=all are rejected. A value above the number of replicas means all of them.',
    },
    isrLagMs: {
      ...duration,
      default: 500,
      label: 'Maximum replica lag',
      help: 'Kafka’s replica.lag.time.max.ms. A backup that has not caught up for this long leaves the ISR. Until then, it delays every commit.',
    },
    brokerSessionMs: {
      ...duration,
      default: 500,
      label: 'Session timeout',
      help: 'Kafka’s broker.session.timeout.ms. The controller declares a server dead after this time without a heartbeat.',
    },
  },
  safety: {
    'no-unclean-election': {
      title: 'No unclean election: only an in-sync replica can become primary',
      why: 'A replica that is missing committed writes can become primary and make the other servers discard them.',
      source: 'Apache Kafka documentation, Design, unclean.leader.election.enable=false',
      only,
    },
  },
  sentences: {
    isrLagging: '{node} has not seen {backups} catch up for over {lagMs} ms, so it requests a smaller ISR.',
    isrCaughtUp: '{backup} has reached the high watermark, so {node} asks to add it to the ISR.',
    isrChanged: '{node} changes the ISR to {isr}.',
    isrTooSmall: '{node} rejects {client}’s write, because its ISR has only {isr}, and the minimum is {min}.',
    isrOffline: '{node} elects no primary, because {last} was the last in-sync replica.',
    isrElected: '{node} elects {primary} from the ISR as the primary of term {epoch}.',
    isrBypassed:
      '{node} elects {primary} for term {epoch}, although it is not in the ISR. This is an unclean election.',
    watermarkBehind: '{node} does not know yet which of its entries are committed, so it rejects {client}’s read.',
    brokerFenced: '{broker}’s session has not been renewed for {silentMs} ms, so {node} declares it dead.',
    brokerRegistered: '{node} receives a heartbeat from {broker} and gives it a new session.',
    brokerLeads: '{node} learns that it is the primary of term {epoch}.',
    brokerResigns: '{node} learns that it is no longer the primary and steps down.',
    controllerEmpty: '{node} has lost its metadata, so it can neither change the ISR nor elect a primary.',
  },
})

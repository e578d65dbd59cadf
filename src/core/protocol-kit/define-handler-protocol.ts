import type { MessageLabel, Protocol } from '../engine/protocol.ts'
import type { ClientServerMessage } from './client-messages.ts'
import { defineNodeKind, type NodeKindDefinition } from './define-node-kind.ts'
import { assembleProtocol, type CheckedSettings, type ProtocolDefinition } from './define-protocol.ts'
import type { ProtocolSpec, ProtocolStateOf } from './protocol-spec.ts'

/** Builds a `Protocol` from handlers that return a patch and effects. For protocols that have no node class yet. */
export function defineProtocol<Spec extends ProtocolSpec, Rules extends object>(
  spec: Spec & { readonly definitions: { readonly settings: CheckedSettings<Spec['definitions']['settings']> } },
  rules: Rules,
  definition: Omit<
    ProtocolDefinition<Spec['definitions'] & { messages: Record<string, never> }, ProtocolStateOf<Spec>>,
    'label'
  > &
    NodeKindDefinition<Spec, ProtocolStateOf<Spec>, Rules> & {
      label(message: Spec['definitions']['types']['messages'] | ClientServerMessage): MessageLabel | undefined
    },
): Protocol {
  const { start, diskSchema, persistent, whenDiskIsFull, chart, ...rest } = definition
  const server = { start, diskSchema, persistent, whenDiskIsFull, chart: { id: definition.id, ...chart } }
  const kind = defineNodeKind(spec as Spec, rules, server as NodeKindDefinition<Spec, ProtocolStateOf<Spec>, Rules>)
  return assembleProtocol(spec.definitions, kind, rest as unknown as Parameters<typeof assembleProtocol>[2])
}

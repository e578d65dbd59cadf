import type { NodeId } from '#core/engine/protocol.ts'
import type { MessageId } from '#core/engine/trace.ts'
import type { faultTools } from '#view-model/scene/offered-tools.ts'

export type StageClickTarget =
  | { readonly kind: 'node'; readonly id: NodeId }
  | { readonly kind: 'message'; readonly messageId: MessageId }
  | { readonly kind: 'link'; readonly from: NodeId; readonly to: NodeId }
  | { readonly kind: 'region'; readonly name: string; readonly nodes: readonly NodeId[] }

export type FaultTool = (typeof faultTools)[number]

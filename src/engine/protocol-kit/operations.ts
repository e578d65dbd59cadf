import type { ProtocolOperationSpec } from '#engine/simulator/protocol/operations.ts'

/** Returns the `write` and `read` of a key-value store. A request without a key accesses `key`. */
export const defineWriteAndRead = (key: string): readonly ProtocolOperationSpec[] => [
  {
    op: 'write',
    label: 'Write',
    by: 'client',
    takes: ['key', 'value'],
    defaults: { key, value: null },
    semantics: 'write',
  },
  { op: 'read', label: 'Read', by: 'client', takes: ['key'], defaults: { key }, semantics: 'read' },
]

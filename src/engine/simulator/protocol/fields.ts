/** Reads a server's fields without knowing what they mean. */
import { omit } from '#engine/lib/omit.ts'
import { isRecord } from '../scenario/errors.ts'
import type { NodeState } from './base-types.ts'

/** The context of a user's XState machine has the simulator's own data in `$runtime`. See `protocol-kit/xstate`. */
export const isMachineContext = (context: unknown): boolean => isRecord(context) && '$runtime' in context

/** Returns a context without the simulator's own data, but with its `disk`. `attempts` records the clients' requests. */
export const withoutBookkeeping = (context: Readonly<Record<string, unknown>>) =>
  omit(context, isMachineContext(context) ? '$runtime' : 'attempts')

/** Returns the fields by name. Those that are only on the disk are listed one by one, as in `disk.term`. */
export function getFields({ context }: NodeState): ReadonlyMap<string, unknown> {
  if (!isRecord(context)) return new Map()

  const { disk, ...inMemory } = withoutBookkeeping(context)
  const onlyOnDisk = isRecord(disk) ? omit(disk, ...Object.keys(inMemory)) : (disk ?? {})
  return new Map([...Object.entries(inMemory), ...listParts('disk', onlyOnDisk)])
}

/** Returns the properties of a record under their paths, and any other value as it is. */
export function listParts(name: string, value: unknown): readonly (readonly [string, unknown])[] {
  return isRecord(value) ? Object.entries(value).map(([key, part]) => [`${name}.${key}`, part]) : [[name, value]]
}

import type { ForgeableMessageSpec } from '../../../../core/engine/byzantine-types.ts'
import { getLieutenants, type SingleRelayState } from './definitions.ts'
import { isCommander } from './rules.ts'

/** Returns the form for a traitor's order or relay. It always refers to the order that the traitor saw last. */
export function getSingleRelayTraitorForm(general: SingleRelayState): ForgeableMessageSpec {
  const type = isCommander(general) ? 'order' : 'report'
  return {
    type,
    recipients: getLieutenants(general).filter((id) => id !== general.self),
    fields: [{ name: 'plan', label: 'Value', choices: [{ value: 'attack' }, { value: 'retreat' }] }],
    build: (parts) => ({ type, number: general.number, ...parts }),
  }
}

import type { Intervention } from '#core/engine/faults/interventions.ts'
import { msToMicros } from '#core/engine/protocol.ts'
import type { Player } from '#runtime/player/player.ts'
import { createFault } from '#view-model/drag/faults.ts'
import { FaultMove } from '#view-model/drag/move.ts'

export function place(player: Player, entry: Intervention): void {
  const at = msToMicros(entry.atMs)
  const fault = { ...createFault(entry, at, player.run().plan), moveTo: () => [entry] }
  new FaultMove(player, fault).commit({ at })
}

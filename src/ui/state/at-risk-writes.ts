import type { Moment } from '../../core/engine/timeline.ts'
import type { Player } from '../../runtime/player/player.ts'
import { isOutcomeHidden } from '../../runtime/player/spoilers.ts'
import type { Run } from '../../runtime/run.ts'
import type { WriteRisks } from '../../view-model/scene/node-storage.ts'

/** Which acknowledged writes may be lost at a moment, or are. */
export function endangeredAt(run: Run, moment: Moment): WriteRisks {
  const risks = new Map<string, 'atRisk' | 'lost'>()
  for (const [op, { fate }] of run.writeStatusesAt(moment)) {
    if (fate === 'atRisk' || fate === 'lost') risks.set(op, fate)
  }
  return risks
}

/** The same for a player's run as it goes on; none while they would give the answer to a question away. */
export class AtRiskWrites {
  private readonly player: Player
  private readonly momentOf: (player: Player) => Moment
  private ops: WriteRisks = new Map()
  private seen: { readonly run: Run; readonly moment: Moment; readonly veiled: boolean } | undefined

  /** `momentOf`: the playhead, unless it is said otherwise. */
  constructor(player: Player, momentOf = (of: Player): Moment => of.getState().moment) {
    this.player = player
    this.momentOf = momentOf
  }

  /** The same map as long as nothing has changed; while the run plays, as of the last look. */
  now(): WriteRisks {
    if (!this.seen || this.player.getState().status !== 'playing') this.look()
    return this.ops
  }

  /** Judging every write takes longer than a frame has. */
  look(): undefined {
    const { seen, player } = this
    const run = player.run()
    const moment = this.momentOf(player)
    const veiled = isOutcomeHidden(player)
    if (seen?.run === run && seen.moment === moment && seen.veiled === veiled) return
    this.seen = { run, moment, veiled }
    const ops: WriteRisks = veiled ? new Map() : endangeredAt(run, moment)
    const isSame = ops.size === this.ops.size && [...ops].every(([op, risk]) => this.ops.get(op) === risk)
    if (!isSame) this.ops = ops
  }
}

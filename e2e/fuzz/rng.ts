import { createMulberry32 } from '#engine/checkers/linearizability/testing/synthetic-histories.ts'

/** A seeded random number generator, so that fuzzer findings can be reproduced. */
export class FuzzRng {
  private readonly draw: () => number

  constructor(seed: number) {
    this.draw = createMulberry32(seed)
  }

  /** Returns an integer in `[0, limit)`. */
  below(limit: number): number {
    return Math.floor(this.draw() * limit)
  }

  /** Returns true with probability `1 / times`. */
  oneIn(times: number): boolean {
    return this.below(times) === 0
  }

  pick<T>(choices: readonly [T, ...T[]] | readonly T[]): T {
    return choices[this.below(choices.length)] as T
  }
}

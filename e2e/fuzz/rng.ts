import { createMulberry32 } from '../../src/core/checkers/linearizability/testing/synthetic-histories.ts'

/** The same throws for the same seed: what was found can be made again. */
export class Dice {
  private readonly draw: () => number

  constructor(seed: number) {
    this.draw = createMulberry32(seed)
  }

  /** From 0 up to, and not with, `sides`. */
  below(sides: number): number {
    return Math.floor(this.draw() * sides)
  }

  /** Once in so many times. */
  oneIn(times: number): boolean {
    return this.below(times) === 0
  }

  of<T>(choices: readonly [T, ...T[]] | readonly T[]): T {
    return choices[this.below(choices.length)] as T
  }
}

import { partition, read, write, type KnownRun } from '#protocols/sandbox-kit/known-run.ts'

/** The chain is n1 → n2 → n3. A write is stuck at the head, while a client reads from the head and then from the tail. */
const readsDuringWrite: KnownRun = {
  size: 4,
  script: [
    write(30, 'c1', 'n1', 1),
    { atMs: 90, do: 'cut', from: 'n1', to: 'n2' },
    write(100, 'c1', 'n1', 2),
    read(130, 'c2', 'n1'),
    read(180, 'c2', 'n3'),
    // The writer has retried by now.
    read(450, 'c2', 'n3'),
  ],
  endMs: 480,
}

/** The second update reaches n2, but the first does not. */
const missingUpdate: KnownRun = {
  size: 4,
  script: [
    { atMs: 0, do: 'drop', from: 'n1', to: 'n2', type: 'append' },
    write(30, 'c1', 'n1', 1),
    write(50, 'c2', 'n1', 2),
  ],
  endMs: 120,
}

/** The master replaces a tail that is still running, and that still gets a read. */
const readAtOldTail = (leaseMs: number): KnownRun => ({
  size: 4,
  knobs: { leaseMs },
  script: [partition(30, ['m', 'n1', 'n2'], ['n3']), write(340, 'c1', 'n1', 1), read(400, 'c2', 'n3')],
  endMs: 430,
})

/** The old tail's lease has expired in the first of its two runs, and is still valid in the second. */
export const knownRuns: readonly KnownRun[] = [missingUpdate, readsDuringWrite, readAtOldTail(200), readAtOldTail(600)]

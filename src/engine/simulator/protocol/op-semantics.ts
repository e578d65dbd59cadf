/**
 * The meaning of an operation for checkers.
 * - `read`, `write`: a register. If the operation takes no key, the service chooses one.
 * - `cas`: the value is `[expected, next]`, and the result is false on a mismatch.
 * - `append`: appends to a list or string. `add`: adds to a set. `acquire`, `release`: a lock.
 * - `txn`: the input has steps `[kind, key, value]` or `[select, predicate, rows]`; the output has the reads.
 */
export type OpSemantics = 'read' | 'write' | 'cas' | 'append' | 'add' | 'acquire' | 'release' | 'txn'

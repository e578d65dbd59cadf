/** The protocols that a worksheet of the same name runs. Each of their sandboxes has an example in that worksheet. */
export const timedProtocolIds: readonly string[] = ['broadcast', 'mutex', 'election']

import table from '#docs/safety-rules.md?raw'

const ROW = /^\| ([\w-]+) +\| ([\w-]+) +\|.*\[open\]\([^#]*(#[\w-]+)\)/gm

/** Returns the link fragment of a safety rule's stored counterexample. `name` is `<protocol>/<rule id>`. */
export const findCounterexampleLink = (name: string): string | undefined =>
  [...table.matchAll(ROW)].find(([, protocol, rule]) => `${protocol}/${rule}` === name)?.[3]

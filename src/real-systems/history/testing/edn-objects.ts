/** Correct objects, and the Jepsen histories that concurrent clients record with them. */

interface Call {
  readonly f: string
  readonly value: string
  /** Applies the call, and returns the value of its completion, or null if it fails. */
  readonly apply: () => string | null
  /** Only a call that adds a value may time out. A read cannot show that a value was removed by a missing call. */
  readonly mayTimeOut?: boolean
}

/** Creates an object, as a function that returns a call of it. Each `fresh` value is new. */
type EdnObject = () => (choice: number, fresh: number) => Call

const read = (getValue: () => string): Call => ({ f: 'read', value: 'nil', apply: getValue })

function change(f: string, value: string, apply: () => unknown): Call {
  return { f, value, mayTimeOut: true, apply: () => (apply() === false ? null : value) }
}

const createCollection =
  (f: string, open: string, close: string): EdnObject =>
  () => {
    const elements: number[] = []
    return (choice, fresh) =>
      choice % 2 ? change(f, `${fresh}`, () => elements.push(fresh)) : read(() => open + elements.join(' ') + close)
  }

export const ednObjects: Readonly<Record<string, EdnObject>> = {
  register() {
    let state = 'nil'
    return (choice, fresh) => (choice % 2 ? change('write', `${fresh}`, () => (state = `${fresh}`)) : read(() => state))
  },
  'register with compare-and-set'() {
    let state = 0
    return (choice, fresh) => {
      const expected = state
      if (choice % 3 === 0) return read(() => `${state || 'nil'}`)
      if (choice % 3 === 1 || state === 0) return change('write', `${fresh}`, () => (state = fresh))
      return change('cas', `[${expected} ${fresh}]`, () => state === expected && (state = fresh))
    }
  },
  counter() {
    let sum = 0
    return (choice) => (choice % 2 ? change('add', '1', () => ++sum) : read(() => `${sum}`))
  },
  set: createCollection('add', '#{', '}'),
  list: createCollection('append', '[', ']'),
  queue() {
    const elements: number[] = []
    return (choice, fresh) =>
      choice % 2
        ? change('enqueue', `${fresh}`, () => elements.push(fresh))
        : { f: 'dequeue', value: 'nil', apply: () => `${elements.shift() ?? 'nil'}` }
  },
}

interface Step {
  readonly process: number
  readonly choice: number
}

/** Returns the lines of a linearizable history. In each step, a process invokes, applies or completes its call. */
export function playEdnHistory(createObject: EdnObject, steps: readonly Step[]): readonly string[] {
  const createCall = createObject()
  const lines: string[] = []
  const nextSteps = new Map<number, (choice: number) => void>()
  const timeouts = new Map<number, number>()

  for (const [index, { process, choice }] of steps.entries()) {
    const next = nextSteps.get(process)
    nextSteps.delete(process)
    if (next) next(choice)
    else invoke(process, createCall(choice, index + 1))
  }
  return lines

  function invoke(process: number, { f, value, apply, mayTimeOut }: Call) {
    // After a timeout, a client continues as a new process.
    const incarnation = timeouts.get(process) ?? 0
    const log = (type: string, shown = value) =>
      lines.push(`{:type :${type}, :f :${f}, :value ${shown}, :process ${process + 10 * incarnation}}`)

    log('invoke')
    nextSteps.set(process, (choice) => {
      if (mayTimeOut && choice < 10) {
        log('info')
        timeouts.set(process, incarnation + 1)
        nextSteps.set(process, apply)
        return
      }
      const result = apply()
      nextSteps.set(process, () => (result === null ? log('fail') : log('ok', result)))
    })
  }
}

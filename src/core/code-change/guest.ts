import type { NodeEventBase } from '#core/engine/protocol.ts'
import { isRecord } from '#core/engine/scenario/errors.ts'
import { sanitizeProgramOutput, vmHaltMessages } from '#core/interpreter/error-messages.ts'
import { addLoopCounters, findInfiniteLoop, type LoopIterationsByLine } from '#core/interpreter/infinite-loops.ts'
import { programResourceLimits } from '#core/interpreter/limits.ts'
import { QuickJsVm, type VmSnapshot, type VmValueHandle } from '#core/interpreter/quickjs/vm.ts'
import { FROZEN_OBJECT } from '#core/protocol-kit/strict/mistakes.ts'
import { CodeChangeError } from './error.ts'
import { listCodeParts } from './parts.ts'
import { GuestValues } from './guest-values.ts'
import guestSource from './guest.js?raw'

const { eventFuel } = programResourceLimits
const LOAD_FUEL = 4 * eventFuel
const DIAGNOSTIC_FUEL = 200_000
/** Restoring the snapshot, and reading and keeping the output, cost the host about as much as this. */
const FUEL_PER_CALL = 5000
const FUEL_PER_CHARACTER = 20

const MUTATION_REMEDY =
  'A constant, a message and the array or object in a field cannot be changed in place. ' +
  'Assign a new value instead, as in `this.votes = [...this.votes, from]`, or declare a variable with `let`.'

/** The code of an algorithm. `library` has the helpers that the user can call, but does not see. */
export interface EditableSource {
  readonly text: string
  readonly library: string
}

/** A QuickJS VM with `guest.js`. All changed algorithms share it. */
export interface GuestVm extends Readonly<Record<'run' | 'describeError' | 'getLoopCounts', VmValueHandle>> {
  readonly vm: QuickJsVm
  readonly emptySnapshot: VmSnapshot
}

export async function createGuestVm(wasm: Uint8Array): Promise<GuestVm> {
  const vm = await QuickJsVm.create(wasm)
  const { value } = vm.evaluate(guestSource, 'guest.js')
  vm.call(vm.getProperty(value, 'setFetch'), vm.createHostFunction('fetch'))

  return {
    vm,
    run: vm.getProperty(value, 'run'),
    describeError: vm.getProperty(value, 'describeError'),
    getLoopCounts: vm.getProperty(value, 'getLoopCounts'),
    emptySnapshot: vm.snapshot() as VmSnapshot,
  }
}

export interface GuestCall {
  /** A `query` is a method that returns data. */
  readonly kind: 'describe' | 'boot' | 'action' | 'guard' | 'query'
  /** The machine's position in the text. */
  readonly machine?: number
  readonly method?: string
  readonly state?: object
  readonly before?: object
  /** The plain data of the event or the boot. */
  readonly data?: object
  /** The clocks and the random number are read only on demand, because Explore reports such reads. */
  readonly event?: NodeEventBase
  /** Starts an error's sentence, as in `In onAccept, on the event 'accept'`. */
  readonly describePlace: () => string
  /** The line for an error that has none of its own. */
  readonly line?: number | undefined
}

/** Runs changed code in QuickJS. Every call starts from the same snapshot, so only its outputs remain. */
export class Guest {
  readonly #guestVm: GuestVm
  readonly #source: EditableSource
  readonly #snapshot: VmSnapshot

  /** Runs the top-level code. Throws a `CodeChangeError`. */
  constructor(guestVm: GuestVm, source: EditableSource) {
    this.#guestVm = guestVm
    this.#source = source
    this.#snapshot = this.#load(source.text)
  }

  /**
   * Passes each output of a call to `accept`, and returns the fuel that the call has used. Throws a `CodeChangeError` if
   * the code fails, or if `accept` throws a `TypeError`.
   */
  call(call: GuestCall, accept: (output: readonly unknown[]) => void): number {
    const { vm } = this.#guestVm
    const fail = (problem: string, line = call.line) => new CodeChangeError(`${call.describePlace()}: ${problem}`, line)

    const values = toGuestValues(call)
    const returned = this.#run(this.#snapshot, call, values)
    if (returned === undefined) throw fail(describeHalt(vm), vm.fuel < 0 ? this.#findLoopLine(call) : undefined)

    const fuel = eventFuel - vm.fuel + FUEL_PER_CALL + FUEL_PER_CHARACTER * returned.length
    // Reading the outputs is the host's work, so it must not begin if they are too many.
    if (FUEL_PER_CHARACTER * returned.length > eventFuel) throw fail('It assigns or sends too much data in one event.')

    const outputs = parseJson(returned)
    if (!Array.isArray(outputs)) throw fail(...this.#readError(returned))

    for (const [traced, output] of outputs.entries()) {
      try {
        accept((output as unknown[]).map((value) => values.decode(value)))
      } catch (error) {
        if (!(error instanceof TypeError)) throw error

        const [, line] = this.#readError(this.#run(this.#snapshot, { ...call, traced }, toGuestValues(call)) ?? '')
        throw fail(sanitizeProgramOutput(error.message), line)
      }
    }
    return fuel
  }

  /** Returns undefined if the code has run out of fuel, memory or stack. */
  #run(snapshot: VmSnapshot, call: GuestCall & { traced?: number }, values: GuestValues, fuel: number = eventFuel) {
    const { vm, run } = this.#guestVm
    const { kind, machine, method, traced } = call
    try {
      vm.resume(snapshot, fuel, toHost(values))
      return vm.call(run, JSON.stringify({ kind, machine, method, traced }))
    } catch {
      return undefined
    }
  }

  #load(text: string): VmSnapshot {
    const { vm, emptySnapshot, describeError } = this.#guestVm
    let thrown: string
    try {
      vm.resume(emptySnapshot, LOAD_FUEL, toHost(new GuestValues([])))
      vm.evaluate(`'use strict'; ${this.#source.library}`, 'library.js')

      // The text starts on the first line, to keep its line numbers.
      const { value, isThrown } = vm.evaluate(`'use strict'; (() => { ${text}\n})()`, 'changed.js')
      const snapshot = isThrown ? undefined : vm.snapshot()
      if (snapshot) return snapshot
      thrown = isThrown ? vm.call(describeError, value) : JSON.stringify({ error: vmHaltMessages.memory })
    } catch {
      throw new CodeChangeError(`Outside the classes: ${describeHalt(vm)}`)
    }
    throw new CodeChangeError(...this.#readError(thrown))
  }

  #readError(returned: string): [problem: string, line: number | undefined] {
    const parsed = parseJson(returned)
    const { error, stack, classes, fields } = isRecord(parsed) ? parsed : {}
    if (typeof error !== 'string') return ['Its result could not be read.', undefined]

    const line = Number(/changed\.js:(\d{1,6})/.exec(typeof stack === 'string' ? stack : '')?.[1])
    if (error.startsWith('RangeError: Maximum call stack')) return [`${vmHaltMessages.stack}.`, undefined]

    const isMutation =
      error.startsWith('TypeError') && (FROZEN_OBJECT.test(error) || /no setter|not delete/.test(error))
    const message = `${sanitizeProgramOutput(error).replace(/^TypeError: /, '')}.`
    return [
      isMutation ? `${message} ${MUTATION_REMEDY}` : message,
      this.#toLine(line) ?? this.#findFieldLine(classes, fields),
    ]
  }

  /** Returns the line of the first field of `classes` that is not among the initialized `fields`. */
  #findFieldLine(classes: unknown, fields: unknown): number | undefined {
    if (!Array.isArray(classes) || !Array.isArray(fields)) return undefined

    const own = new Set(classes)
    const initialized = new Set(fields)
    const declared = listCodeParts(this.#source.text).filter(({ kind }) => kind === 'field')
    return declared.find(({ name, identifier }) => own.has(name.split('.')[0]) && !initialized.has(identifier))?.line
  }

  #toLine(line: unknown): number | undefined {
    const isInText = typeof line === 'number' && line >= 1 && line <= this.#source.text.split('\n').length
    return isInText ? line : undefined
  }

  #findLoopLine(call: GuestCall): number | undefined {
    const { vm, getLoopCounts } = this.#guestVm
    const countLoops = (snapshot: VmSnapshot, fuel: number): LoopIterationsByLine => {
      this.#run(snapshot, call, toGuestValues(call), fuel)
      vm.revive(DIAGNOSTIC_FUEL)
      return new Map(JSON.parse(vm.call(getLoopCounts, '')) as [unknown, unknown][])
    }

    try {
      const snapshot = this.#load(addLoopCounters(this.#source.text))
      return this.#toLine(findInfiniteLoop(countLoops(snapshot, eventFuel / 2), countLoops(snapshot, eventFuel)))
    } catch {
      return undefined
    }
  }
}

/** The order is that of the ids in `guest.js`. */
const toGuestValues = ({ event, state = {}, before = state, data = {} }: GuestCall) =>
  new GuestValues([() => event?.mono, () => event?.wall, () => event?.random(), state, before, data])

const toHost = (values: GuestValues) => ({ fetch: (id: number) => values.fetch(id), receive() {}, baseValue: null })

const describeHalt = (vm: QuickJsVm): string => `${vmHaltMessages[vm.getHaltReason()]}.`

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text)
  } catch {
    return undefined
  }
}

// What a module imports from 'faultline'. It only records the declarations. The host builds the protocol from them.
import { listWaitingServers, testServers } from '#engine/protocol-kit/server-conditions.ts'
import { defineSpec, message } from '#engine/protocol-kit/spec.ts'
import { INPUT, output, read } from './channel.js'
import { freezeConstant, freezeTopLevel } from './constants.js'
import { machines, setupMachine, TrackedNode } from './nodes.js'

const functions = []
let exported

/** Returns a function that calls `run`, and whose errors have the line of a user's function. */
export function wrapFunction(own, run) {
  if (typeof own !== 'function') throw new TypeError('The last argument must be a function')
  return Object.defineProperty(run, 'lineNumber', { value: own.lineNumber })
}

/** Only a violation needs the fields that the condition has read. */
function findViolation(condition, servers, node) {
  const { holds, ...violation } = testServers(condition, servers, node)
  return holds ? undefined : violation
}

export const library = {
  ProtocolNode: TrackedNode,
  defineSpec,
  message,
  setup: (_spec, Node) => setupMachine(Node),
  always: (id, title, holds) => ({
    id,
    title,
    always: wrapFunction(holds, (servers, node) => findViolation(holds, servers, node)),
  }),
  eventually: (id, title, holds) => ({
    id,
    title,
    eventually: wrapFunction(holds, (servers) => listWaitingServers(holds, servers)),
  }),
  defineProtocol(spec, choice, options) {
    const indexes = (choice?.machines ?? [choice]).map((machine) => machines.indexOf(machine))
    if (indexes.includes(-1) || (choice.machines && typeof choice.select !== 'function'))
      throw new TypeError('The second argument must be a machine from `createMachine`, or `{ machines, select }`')

    // Node.js reads the options now, and the host reads them at the end of the module.
    freezeConstant(options)

    const select = choice.select && wrapFunction(choice.select, (boot) => choice.machines.indexOf(choice.select(boot)))
    return { spec, machines: indexes, select, options }
  },
}

/** Replaces each function with a reference, by which the host calls it. */
function toDeclaration(value, owner) {
  if (typeof value === 'function') return { $function: functions.push(value.bind(owner)) - 1, line: value.lineNumber }
  if (typeof value !== 'object' || value === null) return value
  if (Array.isArray(value)) return value.map((item) => toDeclaration(item))

  const entries = Object.entries(value).filter(([, child]) => child !== undefined)
  return Object.fromEntries(entries.map(([key, child]) => [key, toDeclaration(child, value)]))
}

/** The last statement of a module calls this. See `module/script.ts`. */
export function finishModule(exports, constants) {
  exported = { protocol: toDeclaration(exports.protocol ?? exports.default), scenario: exports.scenario }
  freezeTopLevel(constants)
}

export const moduleCalls = {
  exports: () => output(['return', exported]),
  function: ({ index }) => output(['return', functions[index](...read(INPUT.data))]),
}

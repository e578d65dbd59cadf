// A change to anything that a module's top level has created would be lost after the call, so it must be an error.

const REMEDY = 'Keep a server’s state in fields, and an invariant’s in the state of a reducer'

let isLoading = true
/** The variables in the closures of the top level. See `module/closures.ts`. */
let variables = []

export function watchVariable(kind, name, read) {
  if (isLoading) variables.push({ kind, name, read })
}

function refuseChange() {
  throw new TypeError(`A step cannot change a value outside the class. ${REMEDY}`)
}

/** Returns the methods that change an object even if it is frozen. */
function listMutators(object) {
  if ([Map, Set, WeakMap, WeakSet].some((type) => object instanceof type)) return ['set', 'add', 'delete', 'clear']
  return object instanceof Iterator ? ['next'] : []
}

function freezeConstant(value, seen) {
  if (Object(value) !== value || value instanceof RegExp || seen.has(value)) return
  seen.add(value)

  for (const name of listMutators(value)) Reflect.defineProperty(value, name, { value: refuseChange })
  Object.freeze(value)

  const isCollection = value instanceof Map || value instanceof Set
  for (const child of isCollection ? value.values() : Object.values(value)) freezeConstant(child, seen)
}

export function freezeTopLevel(constants) {
  isLoading = false
  freezeConstant([constants, variables.map(({ read }) => read())], new Set())
  Object.freeze(globalThis)

  variables = variables.filter(({ kind }) => kind !== 'const').map(({ name, read }) => ({ name, read, value: read() }))
}

export function assertVariablesUnchanged() {
  for (const { name, read, value } of variables) {
    if (!Object.is(read(), value))
      throw new TypeError(`A step cannot change \`${name}\`, which is outside the class. ${REMEDY}`)
  }
}

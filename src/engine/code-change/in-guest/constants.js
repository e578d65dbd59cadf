// A change to anything that a module's top level has created would be lost after the call, so it must be an error.

const REMEDY = 'Keep a server’s state in `context` or in fields, and an invariant’s in the state of a reducer'

let isLoading = true
/** The variables in the closures of the top level. See `module/closures.ts`. */
let variables = []
const frozen = new Set()

export function watchVariable(kind, name, read) {
  if (isLoading) variables.push({ kind, name, read })
}

function refuseChange() {
  throw new TypeError(`A step cannot change a value outside the server. ${REMEDY}`)
}

/** Returns the methods that change an object even if it is frozen. */
function listMutators(object) {
  if ([Map, Set, WeakMap, WeakSet].some((type) => object instanceof type)) return ['set', 'add', 'delete', 'clear']
  return object instanceof Iterator ? ['next'] : []
}

export function freezeConstant(value) {
  if (Object(value) !== value || value instanceof RegExp || frozen.has(value)) return
  frozen.add(value)

  for (const name of listMutators(value)) Reflect.defineProperty(value, name, { value: refuseChange })
  Object.freeze(value)

  const isCollection = value instanceof Map || value instanceof Set
  for (const child of isCollection ? value.values() : Object.values(value)) freezeConstant(child)
}

export function freezeTopLevel(constants) {
  isLoading = false
  freezeConstant([constants, variables.map(({ read }) => read())])
  Object.freeze(globalThis)

  variables = variables.filter(({ kind }) => kind !== 'const').map(({ name, read }) => ({ name, read, value: read() }))
}

export function assertVariablesUnchanged() {
  for (const { name, read, value } of variables) {
    if (!Object.is(read(), value))
      throw new TypeError(`A step cannot change \`${name}\`, which is outside the server. ${REMEDY}`)
  }
}

const isCopyOfConstant = (a, b) => frozen.has(a) !== frozen.has(b) && JSON.stringify(a) === JSON.stringify(b)

const hasOnlyCopy = (items, wanted) =>
  typeof wanted === 'object' &&
  items.every((item) => item !== wanted) &&
  items.some((item) => isCopyOfConstant(item, wanted))

/** A field or a message holds a copy of a constant object, so a search that succeeds in Node.js would fail here. */
export function restrictSearching() {
  for (const name of ['includes', 'indexOf', 'lastIndexOf']) {
    const search = Array.prototype[name]

    Object.assign(Array.prototype, {
      [name](wanted, ...start) {
        if (!hasOnlyCopy(this, wanted)) return search.call(this, wanted, ...start)

        throw new TypeError('Compare values, not objects. Use `some` or `findIndex`, and compare a property')
      },
    })
  }
}

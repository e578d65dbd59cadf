import { memoizeWeak } from '#engine/lib/memoize.ts'
import { ProtocolNode, type Machine } from '../node.ts'
import { runAt } from './mistakes.ts'
import { freezePlainData } from './plain-data.ts'

/** The code that a node cannot use, with what to use instead. Calling an action twice finds it only by chance. */
const FORBIDDEN_CODE: readonly (readonly [pattern: RegExp, remedy: string])[] = [
  [/\bMath\.random\b/, 'Use `this.random()`, so that a run can be repeated.'],
  [/\b(?:Date\.now|new Date|performance\.now)\b/, 'Use `this.now`, which is the simulated time.'],
  [/(?<![.\w])(?:setTimeout|setInterval)(?=\()/, 'Use `this.startTimer`, which runs in simulated time.'],
  [/\bthis\.#\w+/, 'Use an ordinary field or method, because the simulator copies the state.'],
]

const COMMENT_OR_STRING = /\/\/.*|\/\*[^]*?\*\/|'(?:\\.|[^'\\\n])*'|"(?:\\.|[^"\\\n])*"/g

/** Throws a `ProtocolError` if a node's class, or a class that it extends, has code that the simulator cannot run. */
export function checkNodeClass(Node: Machine['Node']): void {
  if (Node === (ProtocolNode as unknown)) return

  runAt(`The class ${Node.name}`.trim(), () => {
    const code = String(Node).replaceAll(COMMENT_OR_STRING, '')
    for (const [pattern, remedy] of FORBIDDEN_CODE) {
      const found = pattern.exec(code)?.[0]
      if (found !== undefined) throw new TypeError(`It cannot use \`${found}\`. ${remedy}`)
    }
  })

  const Parent = Object.getPrototypeOf(Node) as Machine['Node']
  if (Parent !== Function.prototype) checkNodeClass(Parent)
}

const listGetters = memoizeWeak((prototype: object): readonly string[] => {
  if (prototype === ProtocolNode.prototype || prototype === Object.prototype) return []

  const descriptors = Object.entries(Object.getOwnPropertyDescriptors(prototype))
  const own = descriptors.filter(([, descriptor]) => 'get' in descriptor).map(([name]) => name)
  return [...new Set([...own, ...listGetters(Object.getPrototypeOf(prototype) as object)])]
})

/**
 * Freezes a node's state. The state has only the fields, although its type has the class's getters too. An invariant
 * would read a getter as `undefined`, so reading one throws.
 */
export function freezeNodeState(state: object, Node: Machine['Node']): void {
  const getters = Object.isFrozen(state) ? [] : listGetters(Node.prototype)

  for (const name of getters) {
    const reject = () => {
      throw new TypeError(`Only actions and guards can use the getter \`${name}\`. Read the fields instead.`)
    }
    Object.defineProperty(state, name, { get: reject })
  }

  freezePlainData(state, 'this')
}

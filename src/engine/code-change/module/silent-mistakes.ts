/** Finds mistakes that would throw no error in a run, and could make a guarantee hold for no reason. */
import type { AnyNode } from 'acorn'
import { findClosestMatch } from '#engine/lib/closest-match.ts'
import { refuse } from '../parts.ts'
import { toName, type Outline } from './outline.ts'

interface State {
  readonly states?: Readonly<Record<string, State>>
}

/** Throws a `CodeChangeError` if `leaf.path` is compared with a text that it can never be. */
export function assertKnownStates({ places }: Outline, statecharts: readonly State[]): void {
  const paths = statecharts.flatMap((root) => listLeafPaths(root, []))

  for (const { node } of places) {
    const path = getComparedPath(node)
    if (path === undefined || paths.includes(path)) continue

    const nested = paths.find((known) => known.split('.').includes(path))
    const closest = nested ?? findClosestMatch(path, paths)
    const remedy = closest ? `Did you mean '${closest}'?` : 'Compare it with a state of your machine.'
    refuse(node, `\`leaf.path\` is never '${path.slice(0, 40)}'. ${remedy}`)
  }
}

function listLeafPaths({ states }: State, path: readonly string[]): readonly string[] {
  if (!states) return [path.join('.')]
  return Object.entries(states).flatMap(([name, child]) => listLeafPaths(child, [...path, name]))
}

function getComparedPath(node: AnyNode): string | undefined {
  if (node.type !== 'BinaryExpression' || !/^[=!]=/.test(node.operator)) return undefined

  const operands = [node.left, node.right]
  return operands.some(isLeafPath) ? toName(operands.find(({ type }) => type === 'Literal')) : undefined
}

const getLastName = (node: AnyNode) => toName(node.type === 'MemberExpression' ? node.property : node)

const isLeafPath = (node: AnyNode): boolean =>
  node.type === 'MemberExpression' && getLastName(node) === 'path' && getLastName(node.object) === 'leaf'

/** Throws a `CodeChangeError` if no method with the name of a guard has a `return`. */
export function assertGuardsReturn({ places }: Outline): void {
  const guards = new Set(places.flatMap(({ path }) => (path.at(-2) === 'guard' ? path.slice(-1) : [])))
  const returning = new Set(places.flatMap(({ node, path }) => (node.type === 'ReturnStatement' ? path : [])))

  for (const { node } of places) {
    const name = node.type === 'MethodDefinition' && toName(node.key)
    if (name && guards.has(name) && !returning.has(name))
      refuse(node, `The guard \`${name.slice(0, 40)}\` has no \`return\`. Return true or false.`)
  }
}

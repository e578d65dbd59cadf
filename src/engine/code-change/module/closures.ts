/** A closure that the top level creates can hide state, which every call would silently reset. */
import type { AnyNode, VariableDeclaration } from 'acorn'
import { groupBy } from '#engine/lib/lists.ts'
import { listBoundNames, listChildren, toName } from './outline.ts'

/** A node of the syntax tree, and the number of functions around it. */
interface Nested {
  readonly node: AnyNode
  readonly depth: number
}

/** Methods run in steps, so their variables do not outlive a call. */
function listOutsideMethods(statement: AnyNode): readonly Nested[] {
  const found = [{ node: statement, depth: 0 }]

  for (const { node, depth } of found) {
    const children = node.type === 'MethodDefinition' ? [] : listChildren(node)
    for (const child of children) found.push({ node: child, depth: 'params' in node ? depth + 1 : depth })
  }
  return found
}

const listDeclarations = (node: AnyNode): readonly VariableDeclaration[] =>
  node.type === 'BlockStatement' ? node.body.filter((child) => child.type === 'VariableDeclaration') : []

/** Passes each variable of a statement that may outlive its block to `watchVariable` of `in-guest/constants.js`. */
export function watchClosures(text: string, statement: AnyNode): string {
  const nodes = listOutsideMethods(statement)
  const usesByName = groupBy(nodes, ({ node }) => toName(node))
  const mayBeCaptured = (name: string, depth: number) =>
    depth === 0 || usesByName.get(name)?.some((use) => use.depth > depth)

  function toInsertion({ declarations, kind, end }: VariableDeclaration, depth: number) {
    const names = declarations.flatMap(({ id }) => listBoundNames(id)).filter((name) => mayBeCaptured(name, depth))
    return { end, code: names.map((name) => `;$watchVariable('${kind}', '${name}', () => ${name});`).join('') }
  }

  return nodes
    .flatMap(({ node, depth }) => listDeclarations(node).map((declaration) => toInsertion(declaration, depth)))
    .toSorted((a, b) => b.end - a.end)
    .reduce((result, { end, code }) => result.slice(0, end) + code + result.slice(end), text)
}

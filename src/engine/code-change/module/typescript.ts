/** A module may be TypeScript. Only such a module, or one with a syntax error, loads Sucrase. */
import type { AnyNode } from 'acorn'
import { attempt } from '#engine/lib/attempt.ts'
import { parseScript } from '../parts.ts'
import { listChildren } from './outline.ts'

/** Returns the text without its types, on the same lines. May throw a `CodeChangeError` for a syntax error. */
export async function toJavaScript(text: string): Promise<string> {
  if (isJavaScript(text)) return text

  const { stripTypes } = await import('./strip-types.ts')
  return stripTypes(text)
}

/** Returns false for TypeScript, and for a syntax error. */
export function isJavaScript(text: string): boolean {
  const program = attempt(() => parseScript(text, []))
  if (!program) return false

  const nodes: AnyNode[] = [program]
  for (const node of nodes) for (const child of listChildren(node)) nodes.push(child)
  return !nodes.some(isGenericCall)
}

/** JavaScript reads `message<Vote>('VOTE')` as two comparisons. */
const isGenericCall = (node: AnyNode): boolean =>
  node.type === 'BinaryExpression' &&
  node.operator === '>' &&
  node.left.type === 'BinaryExpression' &&
  node.left.operator === '<'

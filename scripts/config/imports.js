/** Finds the imports of a file for the lint rules, and defines the rule `faultline/no-dynamic-cycle`. */
import { existsSync, readFileSync } from 'node:fs'
import { dirname, relative, resolve } from 'node:path'

/**
 * @typedef {Record<string, any>} Node a syntax node
 * @typedef {{ cwd: string, filename: string, report(problem: { node: Node, message: string }): void }} Context
 */

/**
 * Returns a visitor that calls `visit` for every static import, `import()` and worker URL (`new URL('./worker.ts', …)`).
 * @param {(node: Node, specifier: string, isTypeOnly: boolean) => void} visit
 * @returns {Record<string, (node: Node) => void>}
 */
export function visitImports(visit) {
  /** @param {Node} node @param {boolean} isTypeOnly */
  const visitSource = (node, isTypeOnly) => {
    if (typeof node['source']?.value === 'string') visit(node, node['source'].value, isTypeOnly)
  }
  return {
    ImportDeclaration: (node) => visitSource(node, node['importKind'] === 'type'),
    ImportExpression: (node) => visitSource(node, false),
    TSImportType: (node) => visitSource(node, true),
    NewExpression(node) {
      const url = String(node['arguments'][0]?.value)
      if (node['callee'].name === 'URL' && /^\..*\.tsx?$/.test(url)) visit(node, url, false)
    },
  }
}

/** A rule gets the syntax tree of one file only, so other files are scanned as text. */
const relativeImport = /\b(?:from|import|import\(|new URL\()\s*['"](\.[^'"\n]*\.tsx?)['"]/g

/** @type {Map<string, string[]>} */
const importsByFile = new Map()

/** @param {string} file @returns {string[]} the absolute paths of the TypeScript files that it imports */
function importsOf(file) {
  let imports = importsByFile.get(file)
  if (!imports) {
    const text = existsSync(file) ? readFileSync(file, 'utf8') : ''
    imports = Array.from(text.matchAll(relativeImport), ([, path = '']) => resolve(dirname(file), path))
    importsByFile.set(file, imports)
  }
  return imports
}

/** @param {string} from @param {string} to @returns {string[] | undefined} a shortest chain of imports, including both ends */
function findImportChain(from, to) {
  const chains = new Map([[from, [from]]])
  for (const [file, chain] of chains) {
    if (file === to) return chain
    for (const next of importsOf(file)) if (!chains.has(next)) chains.set(next, [...chain, next])
  }
  return undefined
}

/** Reports the cycles that `import/no-cycle` misses: those that pass through `import()` or a worker URL. */
export const noDynamicCycle = {
  /** @param {Context} context */
  create: (context) =>
    visitImports((node, specifier) => {
      if (node['type'] === 'ImportDeclaration' || !specifier.startsWith('.')) return
      const file = resolve(context.filename)
      const chain = findImportChain(resolve(dirname(file), specifier), file)
      if (!chain) return
      const cycle = [file, ...chain].map((path) => relative(context.cwd, path)).join(' → ')
      context.report({ node, message: `Import cycle: ${cycle}. Move the shared code into its own module.` })
    }),
}

const namedImport = /^import (\{[^}]*\}) from ("\.[^"]+\.tsx?");$/gm
/** Only compiled code is indented with tabs, so this does not match inside a template string. */
const braceBeforeSpread = /\{(?=\n\t+\.\.\.)/g

/**
 * Vite plugin for Vitest that rewrites two slow constructs without changing their meaning.
 *
 * - It reads each named import from a project file into a constant. Vitest otherwise calls a getter on every use. The
 *   result is the same as long as there is no import cycle and no `export let`. The linter forbids both.
 * - It turns `{ ...a, b }` into `{ ...null, ...a, b }`, which is ten times faster in Node 20 if `a` has no field `b`.
 * @returns {import('vite').Plugin}
 */
export const fastTestCodePlugin = () => ({
  name: 'fast-test-code',
  enforce: 'post',
  transform(code, id) {
    if (id.includes('node_modules') || !/\.tsx?$/.test(id)) return undefined
    const rewritten = code
      .replace(
        namedImport,
        (_, names, path, offset) =>
          `import * as __module${offset} from ${path}; const ${names.replaceAll(' as ', ': ')} = __module${offset};`,
      )
      .replace(braceBeforeSpread, '{ ...null,')
    // No line moves, so the source map stays valid.
    return { code: rewritten, map: null }
  },
})

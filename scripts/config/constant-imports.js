const namedImport = /^import (\{[^}]*\}) from ("\.[^"]+\.tsx?");$/gm

/**
 * Vite plugin for Vitest that reads each named import from a project file into a constant. Vitest otherwise calls a
 * getter on every use of an import, which stops V8 from inlining the simulator's small functions. The result is the
 * same as long as there is no import cycle and no `export let`. The linter forbids both.
 * @returns {import('vite').Plugin}
 */
export const constantImportsPlugin = () => ({
  name: 'constant-imports',
  enforce: 'post',
  transform(code, id) {
    if (id.includes('node_modules') || !/\.tsx?$/.test(id)) return undefined
    const rewritten = code.replace(
      namedImport,
      (_, names, path, offset) =>
        `import * as __module${offset} from ${path}; const ${names.replaceAll(' as ', ': ')} = __module${offset};`,
    )
    // No line moves, so the source map stays valid.
    return { code: rewritten, map: null }
  },
})

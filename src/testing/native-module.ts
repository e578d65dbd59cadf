import * as library from '../faultline.ts'

interface NativeModule {
  readonly protocol: library.Protocol
  readonly scenario?: Partial<library.Scenario>
}

/** Runs the text of a module outside QuickJS. A real import of `faultline` would need the built package. */
export function loadNativeModule(text: string): NativeModule {
  const body = text
    .replace(/^import (\{[^}]*\}) from 'faultline'/m, 'const $1 = library')
    .replaceAll(/^export const (\w+)/gm, 'const $1 = exports.$1')

  // oxlint-disable-next-line no-new-func, no-implied-eval -- the text comes from a test
  return new Function('library', 'exports', `'use strict';${body}\nreturn exports`)(library, {}) as NativeModule
}

import { sha256 } from '@noble/hashes/sha2.js'
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js'

/** The tokens of JavaScript. Closing delimiters are optional, so that invalid code is also read in linear time. */
const TOKEN = new RegExp(
  [
    String.raw`\/\/.*|\/\*[^]*?(?:\*\/|$)`,
    String.raw`(["'\x60])(?:\\[^]|(?!\1)[^\\])*\1?`,
    // A slash starts a regular expression only where an operand is expected.
    String.raw`\/(?<=(?:[(,=:[!&|?{;>]|\breturn)\s*\/)(?:\\.|\[(?:\\.|[^\]\\\n])*\]?|[^/\\\n[])*\/?`,
    String.raw`[\p{ID_Continue}$]+|\S`,
  ].join('|'),
  'gu',
)

/** Returns a program's tokens without comments and without the punctuation that code formatters add or remove. */
export function getProgramTokens(text: string): readonly string[] {
  const tokens = (text.replaceAll('\r\n', '\n').match(TOKEN) ?? [])
    .filter((token) => !/^(?:\/[/*]|;)/.test(token))
    .filter((token, i, all) => token !== ',' || !/^[)\]}]$/.test(all[i + 1] ?? ''))
  const opensLoneParameter = (i: number) => tokens[i] === '(' && tokens.slice(i + 2, i + 5).join('') === ')=>'
  return tokens
    .filter((_, i) => !opensLoneParameter(i) && !opensLoneParameter(i - 2))
    .map((token) => (/^["']/.test(token) ? `'${token.slice(1, -1)}'` : token))
}

/** Returns a hash that is equal for two programs that differ only in comments and layout. */
export const getProgramFingerprint = (text: string): string =>
  bytesToHex(sha256(utf8ToBytes(getProgramTokens(text).join(' ')))).slice(0, 16)

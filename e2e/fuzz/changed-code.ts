import { loadCode, withCode, withModule } from '#content/changeable-registry.ts'
import { loadProtocolFor } from '#content/protocol-registry.ts'
import { loadScenario } from '#content/scenario-registry.ts'
import type { Scenario } from '#core/engine/scenario/schema.ts'
import { createPlayer } from '#runtime/player/player.ts'
import { Run } from '#runtime/run.ts'
import { simulateRunTimeSliced } from '#ui/state/scheduling/time-slicing.ts'
import type { EntryPoint } from './entry-point.ts'
import { renderRunHeadless } from './render-run.ts'
import type { FuzzRng } from './rng.ts'
import { changeableProtocolIds } from '#content/changeable-ids.ts'

const loadLines = async (protocol: string) => [protocol, (await loadCode({ protocol })).split('\n')] as const
const linesByProtocol = new Map(await Promise.all(changeableProtocolIds.map(loadLines)))

const starters = import.meta.glob<string>('../../docs/examples/*.mjs', {
  query: '?raw',
  import: 'default',
  eager: true,
})
const linesByStarter = new Map(Object.entries(starters).map(([file, text]) => [file, text.split('\n')]))

const values = [
  '0',
  '-1',
  '0.5',
  '1999',
  '-1999',
  '1e15',
  'NaN',
  'Infinity',
  '(() => { for (;;); })',
  'null',
  'undefined',
  'true',
  "''",
  "'n2'",
  "'__proto__'",
  '[]',
  '{}',
  '[[]]',
  'Array(128).fill(this.self)',
  'Array(1999).fill(0)',
  "'<b>'.repeat(99)",
  'this.disk',
]

/** Each replaces one match in one line. Most results are valid code, so they reach the simulator. */
const mutations: readonly (readonly [RegExp, (rng: FuzzRng, match: string, text: string) => string])[] = [
  [/^ {4,}(?:this\.|if ).*[^{,(]$/g, () => ''],
  [/^ {4,}this\..*\)$/g, (rng, match) => `for (let i = 0; i < ${rng.pick([2, 50, 1e9])}; i++) ${match}`],
  [/(?<=this\.\w+ = ).*[^{([]$/g, (rng) => rng.pick(values)],
  [/(?<=[{,] \w+: )[\w.]+(?=,| \})/g, (rng) => rng.pick(values)],
  [/\b\d+\b/g, (rng) => rng.pick(values)],
  [/ (?:[<>]=?|[=!]==|&&|\|\||[+-]) /g, (rng) => ` ${rng.pick(['<', '>=', '===', '!==', '&&', '||', '+', '-', '*'])} `],
  [/this\.\w+(?![\w(])/g, (rng, _match, text) => rng.pick(text.match(/this\.\w+(?![\w(])/g) ?? [])],
  [/(?<=target: )'[\w.]+'/g, (rng, _match, text) => rng.pick(text.match(/(?<=target: )'[\w.]+'/g) ?? [])],
  [/(?<=actions: )'\w+'/g, (rng, _match, text) => rng.pick(text.match(/(?<=actions: )'\w+'/g) ?? [])],
  [/'[^']*'/g, (rng, _match, text) => rng.pick(rng.pick([values, text.match(/'[^'\n]*'/g) ?? []]))],
  [/=> (?!\{)|return /g, (rng, match) => `${match}true ? ${rng.pick(values)} : `],
  [/guard: '\w+', /g, () => ''],
]

/** The new text of a line, by its index. */
type LineEdit = readonly [index: number, text: string]

function mutateLine(lines: readonly string[], rng: FuzzRng): LineEdit {
  const [pattern, mutate] = rng.pick(mutations)
  const matches = lines.flatMap((line, index) => [...line.matchAll(pattern)].map((match) => ({ line, index, match })))
  if (matches.length === 0) return mutateLine(lines, rng)

  const { line, index, match } = rng.pick(matches)

  const replacement = mutate(rng, match[0], lines.join('\n'))
  return [index, line.slice(0, match.index) + replacement + line.slice(match.index + match[0].length)]
}

/** Changes a few lines of an algorithm, and shows its sandbox with a restart. */
const createEntryPoint = (
  linesByName: ReadonlyMap<string, readonly string[]>,
  toScenario: (name: string, text: string) => Promise<Scenario>,
): EntryPoint => ({
  generate(rng) {
    const [protocol, lines] = rng.pick([...linesByName])
    return { protocol, edits: Array.from({ length: 1 + rng.below(4) }, () => mutateLine(lines, rng)) }
  },

  toTexts(input) {
    const { protocol, edits } = input as { protocol: string; edits: readonly LineEdit[] }
    const lines = edits.reduce((edited, edit) => edited.with(...edit), linesByName.get(protocol) ?? [])
    return [lines.join('\n'), protocol]
  },

  async open([text = '', protocol = ''], yieldTask) {
    const script = [
      { atMs: 70, do: 'crash', node: 'n2' },
      { atMs: 400, do: 'restart', node: 'n2' },
    ] as const
    const scenario = { ...(await toScenario(protocol, text)), script, endMs: 1500 }

    const run = Run.create(scenario, await loadProtocolFor(scenario))
    // The page simulates code in time slices too, so a message storm is slow but does not block it.
    await simulateRunTimeSliced(run)
    await renderRunHeadless(createPlayer({ run, at: 0 }), yieldTask)
    return 'opened'
  },
})

export const changedCode = createEntryPoint(linesByProtocol, async (id, text) => withCode(await loadScenario(id), text))
export const changedModule = createEntryPoint(linesByStarter, (_file, text) => withModule(text))

import { mkdtempSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createHash } from 'node:crypto'
import { HistoryCheckSession } from '../../src/features/history-checker/check-session.ts'
import { parseScenarioText as readTyped } from '../../src/features/scenario-editor/text/parse-scenario.ts'
import { findScenarioWarning } from '../../src/features/scenario-editor/text/warnings.ts'
import { readLectureFile } from '../../src/features/lecture/lecture-file.ts'
import { loadPartScenario } from '../../src/features/lecture/part-info.ts'
import { isLectureFile, isWorkspaceOrScenario } from '../../src/features/saved-work/workspace-file.ts'
import { openNamedRecord, openFileContent } from '../../src/features/saved-work/deserialize.ts'
import { serializeWorkspace } from '../../src/features/saved-work/serialize.ts'
import { parseLectureRecords, parseNamedRecords } from '../../src/features/saved-work/records.ts'
import { isTraceLink } from '../../src/features/trace-viewer/trace-store.ts'
import { checkCommand } from '../../src/cli/check-command.ts'
import { simCommand } from '../../src/cli/sim-command.ts'
import { linkCommand } from '../../src/cli/link-command.ts'
import {
  isShivizLog,
  linkLogEvents,
  mergeShivizLogs,
  splitShivizRuns,
} from '../../src/core/history-formats/read-shiviz.ts'
import { parseShivizPattern } from '../../src/core/history-formats/shiviz-pattern.ts'
import { loadProtocol, loadProtocolFor, protocolIds } from '../../src/content/protocol-registry.ts'
import { parseLecture } from '../../src/runtime/lecture/lecture.ts'
import { RangeEncoder } from '../../src/runtime/share-link/range-coder.ts'
import { codeDeflatedJson, type LinkDocument } from '../../src/runtime/share-link/document.ts'
import { wrapLinkBody, unwrapLinkBody } from '../../src/runtime/share-link/envelope.ts'
import { FieldCoder } from '../../src/runtime/share-link/field-coder.ts'
import { findShareLinks } from '../../src/runtime/share-link/find-links.ts'
import { decodeLecture, isLectureLink } from '../../src/runtime/share-link/lecture-link.ts'
import { decodeRunLink, encodeLinkFormatA } from '../../src/runtime/share-link/run-link.ts'
import { encodeBundle, type LinkBundle } from '../../src/runtime/share-link/bundle.ts'
import { decodeTraceLink } from '../../src/runtime/share-link/trace-link.ts'
import { openPreset, openSharedLink, type Workspace } from '../../src/ui/state/workspace.ts'
import { createPlan } from '../../src/core/engine/plan.ts'
import { parseScenario } from '../../src/core/engine/parse-scenario.ts'
import { assertKnownCheckIds } from '../../src/runtime/verdicts.ts'
import { Run } from '../../src/runtime/run.ts'
import { accepted, changed, changedText } from './mutate.ts'
import type { Dice } from './rng.ts'
import { clocked, documents, histories, lectures, links, scenarios } from './seed-corpus.ts'
import { lookAt } from './exercise-run.ts'
import { parseEmbedCommand } from '../../src/features/share/embed/api.ts'
import { runEmbedCommand } from '../../src/features/share/embed/post-message.ts'

/** Every way into the program from outside. What is `made` can be written down, and made smaller; `texts` are what somebody would send. */
export interface EntryPoint {
  make(dice: Dice): unknown
  /** Throws for what nobody can send. */
  texts(made: unknown): readonly string[]
  /** What is said to it; throws what the page would say, and anything else is a mistake. `breathe` stands where the page does. */
  open(texts: readonly string[], breathe: () => Promise<void>): Promise<string>
}

const asText = (made: unknown): string => (typeof made === 'string' ? made : asJson(made))
const asJson = (made: unknown): string => JSON.stringify(made) ?? ''
const asFile = (made: unknown) => [asText(made)]

async function look(work: Workspace, breathe: () => Promise<void>): Promise<string> {
  await breathe()
  await lookAt(work.player, breathe)
  serializeWorkspace(work)
  return 'opened'
}

/** How a link is written, whatever is in it: the checksum is right, so that its content gets through. */
function written(made: unknown): string {
  const { as, what, flips = [] } = made as { as: string; what: unknown; flips?: readonly [number, number][] }
  const text = whole(as, what)
  if (flips.length === 0) return text
  const { letter, body } = unwrapLinkBody(text)
  const bytes = Uint8Array.from(body)
  for (const [place, bits] of flips) bytes[place % bytes.length]! ^= bits
  return wrapLinkBody(letter, bytes)
}

function whole(as: string, what: unknown): string {
  if (as === 'link') return what as string
  if (as === 'A') return encodeLinkFormatA(what as LinkDocument)
  if (as === 'C') return encodeBundle(what as LinkBundle)
  const writer = new RangeEncoder()
  codeDeflatedJson(new FieldCoder(writer), what)
  return wrapLinkBody('B', writer.finish())
}

const ofScenario = (scenario: unknown) => ({
  base: { scenario },
  edits: {},
  protocolVersion: 1,
  checksum: 'aaaa',
})

const protocols = new Map(await Promise.all(protocolIds.map(async (id) => [id, await loadProtocol(id)] as const)))

function scenarioOf(dice: Dice): unknown {
  const good = dice.of(scenarios)
  if (dice.oneIn(4)) return changed(good, dice, scenarios)
  return accepted(good, dice, scenarios, (value) => {
    const scenario = parseScenario(value)
    const protocol = protocols.get(scenario.protocol)
    if (!protocol) throw new RangeError('unknown')
    createPlan(scenario, protocol)
    assertKnownCheckIds(scenario, protocol)
  })
}

const documentOf = (dice: Dice) =>
  accepted(dice.of(documents), dice, documents, (value) => {
    decodeRunLink(encodeBundle({ runs: [value as LinkDocument] }))
  })

const lectureOf = (dice: Dice) =>
  dice.oneIn(3)
    ? changed(dice.of(lectures), dice, [...lectures, ...works])
    : accepted(dice.of(lectures), dice, lectures, parseLecture)

interface Clocked {
  readonly name: string
  readonly events: readonly { host: string; clock: Record<string, number>; text: string; line: number }[]
}
/** As version B has it, with every count told. */
function traceOf({ name, events }: Clocked) {
  const hosts = [...new Set(events.flatMap(({ host, clock }) => [host, ...Object.keys(clock)]))]
  const clockOf = (clock: Record<string, number>) =>
    Object.entries(clock).map(([host, count]) => [hosts.indexOf(host), count])
  return {
    name,
    hosts,
    events: events.map(({ host, clock, text }) => [hosts.indexOf(host), text, 1, clockOf(clock)]),
  }
}

/** A name from another list of hosts, on and on. */
const ring = (hosts: number, events: number) => ({
  name: 'ring',
  hosts: Array.from({ length: hosts }, (_, i) => `h${i}`),
  events: Array.from({ length: events }, (_, i) => [
    i % hosts,
    '',
    1,
    i === 0 ? [] : [[(i - 1) % hosts, Math.floor((i - 1) / hosts) + 1]],
  ]),
})

const linkDoor: EntryPoint = {
  make: (dice) => {
    const flips = dice.oneIn(8) ? [[dice.below(5000), 1 + dice.below(255)]] : undefined
    const more = flips && { flips }
    switch (dice.below(7)) {
      case 0:
        return { as: 'A', what: documentOf(dice), ...more }
      case 1: {
        const runs = Array.from({ length: dice.of([1, 2, 2, 50]) }, () => dice.of(documents))
        return { as: 'C', what: { lecture: lectureOf(dice), runs }, ...more }
      }
      case 2: {
        const trace = dice.oneIn(3)
          ? ring(dice.of([2, 50, 400]), dice.of([10, 500, 3000]))
          : traceOf(dice.of(clocked) as Clocked)
        return { as: 'B', what: changed(trace, dice), ...more }
      }
      case 3:
        return { as: 'link', what: dice.of(links), flips: [[dice.below(5000), 1 + dice.below(255)]] }
      case 4:
        return { as: 'C', what: { runs: [documentOf(dice)] }, ...more }
      default:
        return { as: dice.of(['A', 'C']), what: { runs: [], ...ofScenario(scenarioOf(dice)) }, ...more }
    }
  },
  texts: (made) => {
    const { as, what } = made as { as: string; what: { base?: unknown; runs?: readonly unknown[] } }
    const isRun = as === 'C' && what.base !== undefined
    return [written(isRun ? { ...(made as object), what: { runs: [what] } } : made)]
  },
  open: async ([text = ''], breathe) => {
    if (isTraceLink(text)) {
      const { events } = decodeTraceLink(text)
      await breathe()
      return `${linkLogEvents(events).events.length} events`
    }
    if (!isLectureLink(text)) return look(await openSharedLink(text), breathe)
    await breathe()
    const lecture = decodeLecture(text)
    await breathe()
    for (const part of lecture.parts.slice(0, 3)) {
      const { scenario, authored: words } = await loadPartScenario(part)
      const run = Run.create(scenario, await loadProtocolFor(scenario), words)
      await breathe()
      if (part.run !== undefined) await look(await openSharedLink(part.run), breathe)
      else run.timeline.advanceTo(1000)
    }
    return 'opened'
  },
}

const works = await Promise.all(
  [['E3', 'opening'], ['F1'], ['A6']].map(async ([id = '', variant]) =>
    serializeWorkspace(await openPreset(id, variant)),
  ),
)

const dropped: Pick<EntryPoint, 'open'> = {
  open: async (texts, breathe) => {
    const [text = ''] = texts
    const isWork = isWorkspaceOrScenario(text)
    const isLesson = isLectureFile(text)
    await breathe()
    if (texts.length === 1 && isLesson) {
      const lecture = await readLectureFile(text, 'file.json')
      return `${lecture.parts.length} parts`
    }
    if (texts.length === 1 && isWork) return look(await openFileContent(text, 'file.json'), breathe)
    const isLog = texts.every((each) => isShivizLog(each.slice(0, 20_000)))
    await breathe()
    // From here on in a worker, which can be stopped.
    // Its own pattern is tried where the page can end it.
    if (isLog && texts.some(parseShivizPattern)) return 'has a pattern'
    if (isLog) return `${texts.flatMap(splitShivizRuns).length} runs, ${mergeShivizLogs(texts).events.length} events`
    const examination = new HistoryCheckSession()
    const entries = examination.read(texts.map((each, i) => ({ name: `${i}.txt`, text: each })))
    for (const [place] of entries.slice(0, 20).entries()) examination.check(place, {})
    return `${entries.length} histories`
  },
}

const tests = mkdtempSync(join(tmpdir(), 'strangers-'))

/** All that a program writes, and how it ends. */
async function programme(main: (args: readonly string[]) => Promise<number>, args: readonly string[]): Promise<string> {
  const said: string[] = []
  const { log, error } = console
  console.log = console.error = (...parts: unknown[]) => void said.push(parts.join(' '))
  try {
    const status = await main(args)
    const text = said.join('\n')
    const [found] = /(?![\n\t])\p{Cc}/u.exec(text) ?? []
    if (found !== undefined)
      throw new TypeError(
        `control character ${JSON.stringify(found)} is printed: ${JSON.stringify(text.slice(Math.max(0, text.indexOf(found) - 60), text.indexOf(found) + 20))}`,
      )
    return `exit status ${status}`
  } finally {
    Object.assign(console, { log, error })
  }
}

/** What `sim --shard` prints, of a small sweep. */
async function partOf(shard: string): Promise<unknown> {
  const { log } = console
  let text = ''
  console.log = (line: string) => void (text += line)
  try {
    await simCommand([
      'F1',
      '--sweep',
      'electionTimeoutMs.width=0,50',
      '--sweep',
      'preVote',
      '--seeds',
      '2',
      '--shard',
      shard,
    ])
    return JSON.parse(text)
  } finally {
    console.log = log
  }
}
const parts = [await partOf('1/1'), await partOf('2/2')]

function fileWith(text: string): string {
  const path = join(tests, `${createHash('sha256').update(text).digest('hex').slice(0, 8)}.json`)
  writeFileSync(path, text)
  return path
}

export const entryPoints: Readonly<Record<string, EntryPoint>> = {
  link: linkDoor,
  scenario: {
    make: scenarioOf,
    texts: asFile,
    ...dropped,
  },
  saved: {
    make: (dice) =>
      dice.oneIn(3)
        ? changed(dice.of(works), dice, works)
        : { ...dice.of(works), runs: [{ plays: scenarioOf(dice), seen: { at: dice.of([0, 1e6, 1e15]) } }] },
    texts: asFile,
    ...dropped,
  },
  lecture: {
    make: lectureOf,
    texts: asFile,
    ...dropped,
  },
  history: {
    make: (dice) => {
      const good = dice.of(histories)
      const isJson = /^[[{]"/.test(good) && !good.includes('\n')
      if (isJson && dice.oneIn(2)) return changed(JSON.parse(good), dice)
      const one = changedText(good, dice, histories)
      return dice.oneIn(6) ? [one, changedText(good, dice, histories)] : one
    },
    texts: (made) => (Array.isArray(made) && made.every((each) => typeof each === 'string') ? made : asFile(made)),
    ...dropped,
  },
  message: {
    make: (dice) => {
      const line = dice.of(dice.of(scenarios).script)
      const { atMs: _, ...act } = line ?? { atMs: 0 }
      const good = [
        { type: 'play' },
        { type: 'seek', ms: 4000 },
        { type: 'intervene', line: { do: 'crash', node: 'n2' } },
        { type: 'intervene', line: act },
        { type: 'open', scenario: 'F1', variant: 'fixed' },
        { type: 'open', link: dice.of(links) },
      ].map((each) => ({ faultline: 1, ...each }))
      return changed(good, dice, [good])
    },
    texts: (made) => [JSON.stringify(Array.isArray(made) ? made : [made])],
    open: async ([text = ''], breathe) => {
      const work = await openPreset('E3')
      await breathe()
      // Each is a task of its own, however many there are.
      for (const said of (JSON.parse(text) as unknown[]).slice(0, 100)) {
        const command = parseEmbedCommand(said)
        if (command?.type === 'open') {
          await ('link' in command ? openSharedLink(command.link) : openPreset(command.scenario, command.variant))
        } else if (command) runEmbedCommand(command, work.player)
        await breathe()
      }
      return look(work, breathe)
    },
  },
  kept: {
    make: (dice) => {
      const record = {
        id: 'a',
        name: 'Mine',
        title: 'Mine',
        runs: 1,
        savedAt: 1,
        work: dice.of(works),
        lecture: dice.of(lectures),
      }
      return changed(record, dice, [record, ...scenarios])
    },
    texts: (made) => [asJson(made ?? null)],
    open: async ([text = ''], breathe) => {
      const record = JSON.parse(text) as unknown
      const [kept] = parseLectureRecords([record])
      if (kept) parseLecture(kept.lecture)
      await breathe()
      const [named] = parseNamedRecords([record])
      return named ? look(await openNamedRecord(named), breathe) : 'left out'
    },
  },
  typed: {
    make: (dice) => changedText(JSON.stringify(dice.of(scenarios.slice(0, 25)), null, 2), dice),
    texts: asFile,
    open: async ([text = ''], breathe) => {
      const read = await readTyped(text)
      await breathe()
      if ('problem' in read) return read.problem.message
      const { scenario } = read
      const hint = findScenarioWarning(text, scenario, await loadProtocolFor(scenario))
      return hint?.message ?? 'read'
    },
  },
  pasted: {
    make: (dice) => changedText(`Anna\thttps://example.org/${dice.of(links)}\nBen <${dice.of(links)}>\n`, dice, links),
    texts: asFile,
    open: async ([text = ''], breathe) => {
      const isLink = /(?:#|%23)[A-Z][\w-]{8,}/.test(text)
      await breathe()
      const found = findShareLinks(text)
      await breathe()
      return `${isLink}, ${found.length} links`
    },
  },
  sim: {
    make: (dice) => [
      dice.of([
        [],
        ['--trace'],
        ['--json'],
        ['--history', 'json'],
        ['--history', 'shiviz'],
        ['--seeds', '3'],
        ['--dials'],
        ['--sweep', dice.of(['network.delays', 'network.lossPct=0,50', 'nodes=1,9', 'script.0']), '--seeds', '1'],
      ]),
      scenarioOf(dice),
    ],
    texts: (made) => (made as unknown[]).map(asText),
    open: ([options = '[]', text = '']) =>
      programme(simCommand, [fileWith(text), ...(JSON.parse(options) as string[])]),
  },
  join: {
    make: (dice) => changed(dice.of(parts), dice, parts),
    texts: asFile,
    open: ([text = '']) => programme(simCommand, ['join', fileWith(text)]),
  },
  encode: {
    make: scenarioOf,
    texts: asFile,
    open: ([text = '']) => programme(linkCommand, ['encode', fileWith(text)]),
  },
  decode: {
    ...linkDoor,
    open: ([text = '']) => programme(linkCommand, ['decode', text]),
  },
  check: {
    make: (dice) => changedText(dice.of(histories), dice, histories),
    texts: asFile,
    open: ([text = '']) => programme(checkCommand, [fileWith(text)]),
  },
}

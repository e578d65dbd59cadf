import { sha256 } from '@noble/hashes/sha2.js'
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js'
import * as v from 'valibot'
import { scenarioFields, type Scenario, type ScenarioCode } from '#engine/simulator/scenario/schema.ts'
import { pick } from '#engine/lib/omit.ts'
import { tryParseJson, webStorageItem } from '#visualizer/base/ui/browser/web-storage.ts'
import { getAppliedCodeItem } from '#visualizer/player/ui/state/code-editor.ts'
import { workStorageItem } from '#visualizer/player/ui/state/work-storage.ts'

/** Identifies an algorithm's code. The hash is cryptographic, so that a link cannot imitate approved code. */
export function getCodeId({ protocol, codeChange = [], module }: ScenarioCode): string {
  const parts = codeChange.map(({ name, hash, after, text }) => [name, hash, after, text])
  const code = module === undefined ? [protocol, parts] : [protocol, parts, module]
  return bytesToHex(sha256(utf8ToBytes(JSON.stringify(code)))).slice(0, 32)
}

const MAX_STORED_APPROVALS = 500

const storedApprovals = webStorageItem('localStorage', 'faultline.approved-changes')
const readApprovals = (): readonly string[] => storedApprovals.read()?.split(' ') ?? []

/** The storage may be blocked. */
const approvedInTab = new Set<string>()

/** Returns true if the user has written this code, or has agreed to run it. */
export const isCodeApproved = (codeId: string): boolean => approvedInTab.has(codeId) || readApprovals().includes(codeId)

export function approveCode(codeId: string): void {
  approvedInTab.add(codeId)
  storedApprovals.write([...new Set([codeId, ...readApprovals()])].slice(0, MAX_STORED_APPROVALS).join(' '))
}

/** Returns the storage of the text that the user has typed, but not applied, while the code `codeId` was running. */
export const getDraftItem = (codeId: string) =>
  workStorageItem('localStorage', `faultline.code-draft.${codeId}`, 'text')

/** Ends the draft that was applied as the code `toId`. Text that the user has typed since then stays in the editor. */
export function moveDraft(fromId: string, toId: string, appliedText: string): void {
  const typed = getDraftItem(fromId).read()
  getDraftItem(fromId).write(undefined)
  if (typed && typed !== appliedText) getDraftItem(toId).write(typed)
}

const MAX_APPLIED_CODES = 20

const storedFields = ['title', 'protocol', 'codeChange', 'module'] as const
const appliedCodeSchema = v.object({ ...pick(scenarioFields, storedFields), savedAt: v.number() })

type AppliedCode = ScenarioCode & { readonly title: string; readonly savedAt: number }

/** Returns the user's changes of a protocol, or the user's modules, latest first. */
export function listAppliedCode(protocolId: string): readonly AppliedCode[] {
  const stored = tryParseJson(getAppliedCodeItem(protocolId).read())
  return Array.isArray(stored) ? stored.filter((entry) => v.is(appliedCodeSchema, entry)) : []
}

/** Ends the title of the empty module that runs in place of one that does not load. */
export const NOT_RUNNING = '(not running)'

/** Stores a scenario's code. It replaces the version that it is an edit of, unless the user has changed its title. */
export function rememberAppliedCode(scenario: Scenario, edited?: Scenario): void {
  const isNewVersion = edited && (edited.title === scenario.title || edited.title.endsWith(NOT_RUNNING))
  const replaced = isNewVersion ? [scenario, edited] : [scenario]
  const replacedIds = new Set(replaced.map(getCodeId))
  const others = listAppliedCode(scenario.protocol).filter((code) => !replacedIds.has(getCodeId(code)))

  const latest = { ...pick(scenario, storedFields), savedAt: Date.now() }
  getAppliedCodeItem(scenario.protocol).write(JSON.stringify([latest, ...others].slice(0, MAX_APPLIED_CODES)))
}

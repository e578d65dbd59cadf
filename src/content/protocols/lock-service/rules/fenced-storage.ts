import type { EngineEffect } from '../../../../core/engine/protocol.ts'
import { lockServiceSpec, sendLockServiceMessage } from '../definitions.ts'
import type { LockServerHandlerResult, FencedFile, LockServiceEventOf, LockServerState } from '../definitions.ts'

const { note } = lockServiceSpec

// The storage server, which compares fencing tokens and knows nothing about leases (Kleppmann 2016).

export function handleFencedFileRead(
  server: LockServerState,
  event: LockServiceEventOf<'fetch'>,
): LockServerHandlerResult {
  const { from, message, config } = event
  const { id, key, token, shown } = message
  const file = fileOf(server, key)
  const contents = sendLockServiceMessage(from, { type: 'contents', id, key, token, entries: file.entries })
  if (!shown) return { effects: [contents] }
  if (token < file.maxToken && config.rules['fencing']) return rejectStaleToken(event, file.maxToken)
  const updated = recordToken(file, token)
  return { ...(updated !== file && saveFile(server, key, updated)), effects: [contents] }
}

export function handleFencedFileWrite(
  server: LockServerState,
  event: LockServiceEventOf<'store'>,
): LockServerHandlerResult {
  const { from: client, message, config } = event
  const { id, key, token, entries } = message
  const file = fileOf(server, key)
  const response = sendLockServiceMessage(client, { type: 'stored', id, key, token })
  // A duplicate of a write that was already applied succeeds, even if its token is stale by now.
  if (file.entries.some(({ op }) => op === id)) return { effects: [response] }
  const isStale = token < file.maxToken
  if (isStale && config.rules['fencing']) return rejectStaleToken(event, file.maxToken)
  return {
    ...saveFile(server, key, { ...recordToken(file, token), entries, lastWriteToken: token }),
    effects: [response, createWriteNote(event, file, isStale)],
  }
}

function rejectStaleToken(
  { from, message }: LockServiceEventOf<'fetch' | 'store'>,
  seen: number,
): LockServerHandlerResult {
  const { type: request, id, key, token } = message
  return {
    effects: [
      sendLockServiceMessage(from, { type: 'refused', request, id, key, token, seen }),
      note('refused', { client: from, key, token, seen }),
    ],
  }
}

function createWriteNote(
  { from: client, message: { key, token, entries }, config }: LockServiceEventOf<'store'>,
  { entries: before, maxToken }: FencedFile,
  isStale: boolean,
): EngineEffect {
  const remaining = new Set(entries.map(({ op }) => op))
  const lost = before.filter(({ op }) => !remaining.has(op)).map(({ op }) => op.split('@')[0] ?? op)
  if (lost.length === 0) {
    if (isStale) return note('wroteLate', { client, key, token, seen: maxToken })
    return note(config.rules['fencing'] ? 'wrote' : 'wroteUnchecked', { client, key, token })
  }
  const forgotten = [...new Set(lost)].join(', ')
  return isStale
    ? note('wroteStale', { client, key, token, seen: maxToken, forgotten }, 'surprising')
    : note('wroteOver', { client, key, forgotten }, 'surprising')
}

const EMPTY_FILE: FencedFile = { entries: [], maxToken: 0, lastWriteToken: 0 }

const fileOf = ({ disk }: LockServerState, key: string): FencedFile => disk.files[key] ?? EMPTY_FILE

const saveFile = ({ disk }: LockServerState, key: string, file: FencedFile): LockServerHandlerResult => ({
  patch: { disk: { ...disk, files: { ...disk.files, [key]: file } } },
})

const recordToken = (file: FencedFile, token: number): FencedFile =>
  token > file.maxToken ? { ...file, maxToken: token } : file

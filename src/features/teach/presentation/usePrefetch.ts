/** Downloads everything that a presentation can show, so that it continues without the network. */
import { useEffect } from 'react'
import pLimit from 'p-limit'
import { getProtocolFolder, loadProtocolFor } from '#content/protocol-registry.ts'
import { getSandboxProtocolId } from '#content/sandbox-registry.ts'
import { getScenarioProtocolId, loadScenario, scenarioIds } from '#content/scenario-registry.ts'
import type { LecturePart } from '#runtime/lecture/schema.ts'
import { useLecturePosition } from '#ui/state/lecture-position.ts'
import { DEFAULT_SCENARIO_ID, type Workspace } from '#ui/state/workspace.ts'

/** The files by protocol folder. `scripts/build/plugins/presentation-files.js` writes this list. */
type FileList = Readonly<Record<'page' | 'worker', Readonly<Record<string, readonly string[]>>>>

/** The group of the files that belong to no protocol. */
const COMMON = ''
/** The first slide requests its own files within this time. */
const START_DELAY_MS = 300
const RETRY_DELAY_MS = 15_000
const PARALLEL_DOWNLOADS = 12

/** Prefetches for the workspace and its lecture. The root element has `data-prefetched` once all files have arrived. */
export function usePrefetch(workspace: Workspace | undefined): void {
  const parts = useLecturePosition(({ lecture }) => lecture?.parts)
  const protocolId = workspace?.protocol.id

  useEffect(() => {
    // The development server and the single file have no list.
    if (protocolId === undefined || import.meta.env.MODE !== 'production') return undefined

    let isStopped = false
    const attempt = async () => {
      if (isStopped) return
      try {
        await prefetchLecture(protocolId, parts ?? [])
        if (!isStopped) document.documentElement.setAttribute('data-prefetched', '')
      } catch {
        setTimeout(() => void attempt(), RETRY_DELAY_MS)
      }
    }
    setTimeout(() => void attempt(), START_DELAY_MS)

    return () => {
      isStopped = true
      document.documentElement.removeAttribute('data-prefetched')
    }
  }, [protocolId, parts])
}

/** A scenario and a sandbox may have the same name. */
const getProtocolIds = (id: string) => [getScenarioProtocolId(id), getSandboxProtocolId(id)]

async function prefetchLecture(openProtocolId: string, parts: readonly LecturePart[]): Promise<void> {
  // A title or text slide opens the default scenario behind it.
  const named = parts.flatMap(({ scenario = DEFAULT_SCENARIO_ID }) => getProtocolIds(scenario))
  const protocolIds = [openProtocolId, ...named]
  await prefetchFiles('page', protocolIds)

  for (const { run } of parts) if (run !== undefined) protocolIds.push(await prefetchLinkedRun(run))
  await prefetchFiles('worker', protocolIds)
}

/** Returns the id of the run's protocol. Each file is prefetched before its import, because a failed import shows a notice. */
async function prefetchLinkedRun(link: string): Promise<string> {
  const { openShareLink } = await import('#runtime/link/share-link.ts')
  const loadProtocol: typeof loadProtocolFor = (spec) =>
    prefetchFiles('page', [spec.protocol]).then(() => loadProtocolFor(spec))
  const { scenario } = await openShareLink(link, {
    ids: scenarioIds,
    loadScenario: (id) => prefetchFiles('page', getProtocolIds(id)).then(() => loadScenario(id)),
    loadProtocolFor: loadProtocol,
  })

  await loadProtocol(scenario)
  return scenario.protocol
}

let fileList: FileList | undefined
const prefetched = new Set<string>()

/** Downloads the files of these protocols and the common files. Rejects at the first failure. */
async function prefetchFiles(user: keyof FileList, protocolIds: readonly (string | undefined)[]): Promise<void> {
  fileList ??= (await (await download('presentation-files.json')).json()) as FileList
  const groups = fileList[user]
  const folders = protocolIds.flatMap((id = '') => getProtocolFolder(id) ?? [])
  const files = new Set([...folders, COMMON].flatMap((folder) => groups[folder] ?? []))

  const prefetch = async (file: string) => {
    if (prefetched.has(file)) return
    // Fetch first, because a browser remembers a module's failed download until the page is reloaded.
    await (await download(file)).arrayBuffer()
    if (user === 'page') await keepInMemory(file)
    prefetched.add(file)
  }
  const limit = pLimit(PARALLEL_DOWNLOADS)
  await Promise.all([...files].map((file) => limit(prefetch, file))).finally(limit.clearQueue)
}

async function download(file: string): Promise<Response> {
  const response = await fetch(file, { priority: 'low' })
  // A Wi-Fi login page may answer any request.
  const isPage = response.headers.get('content-type')?.startsWith('text/html')
  if (!response.ok || isPage) throw new Error(`${file} could not be downloaded.`)
  return response
}

const preloadsByExtension: Readonly<Record<string, Partial<HTMLLinkElement>>> = {
  js: { rel: 'modulepreload' },
  css: { rel: 'preload', as: 'style' },
  woff2: { rel: 'preload', as: 'font' },
}

/** Makes the document hold a file without running or applying it, because the HTTP cache may be off or may expire. */
async function keepInMemory(file: string): Promise<void> {
  const preload = preloadsByExtension[file.split('.').at(-1) ?? '']
  if (!preload || document.querySelector(`link[href$="${file}"]`)) return

  const link = Object.assign(document.createElement('link'), preload, { crossOrigin: '', href: file })
  await new Promise((resolve) => {
    link.addEventListener('load', resolve)
    link.addEventListener('error', resolve)
    document.head.append(link)
  })
}

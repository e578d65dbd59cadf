import { getScenarioPath } from './scenario-registry.ts'

interface RunTarget {
  readonly kind: 'scenario' | 'sandbox' | 'rule'
  readonly name: string
  readonly variant?: string | undefined
  /** The page that opens the run. */
  readonly page: string
}

/** Reads the link from notes or a written question to a run, which may not exist. Throws if the target is malformed. */
export function parseRunTarget(target: string): RunTarget {
  const [, id, query = '', variant] = /^scenario:([\w/-]+)(\?variant=([\w-]+))?$/.exec(target) ?? []
  if (id !== undefined) return { kind: 'scenario', name: id, variant, page: `${getScenarioPath(id)}${query}` }

  const [, slug, task = ''] = /^sandbox:([\w-]+)(\?task=[1-3])?$/.exec(target) ?? []
  if (slug !== undefined) return { kind: 'sandbox', name: slug, page: `/algorithms/${slug}/${task}` }

  const [, rule] = /^rule:([\w-]+\/[\w-]+)$/.exec(target) ?? []
  if (rule !== undefined) return { kind: 'rule', name: rule, page: `/simulator/?rule=${rule}` }

  throw new Error(
    `Found “${target}”. Expected a target such as “scenario:write-concern?variant=fixed” or “sandbox:raft?task=3”.`,
  )
}

import { getNotesPath, topics } from '#content/course/course.ts'
import { loadAlgorithmSandbox } from '#content/sandbox-registry.ts'
import { getScenarioPath, loadScenario, toScenarioId } from '#content/scenario-registry.ts'
import { applyScenarioVariant } from '#core/engine/scenario/parser.ts'
import type { Scenario } from '#core/engine/scenario/schema.ts'
import { worksheetKindIds } from '#practice/cases/kind-ids.ts'
import { toPageHref } from '#ui/browser/page-url.ts'

/** Resolves the link targets of `src/content/notes/README.md`. Each function throws if its target does not exist. */

/** Returns the run that a `scenario:` or `sandbox:` target names, and the page that opens it. */
export async function resolveRun(target: string): Promise<{ scenario: Scenario; page: string }> {
  const [, id, variant] = /^scenario:([\w/-]+)(?:\?variant=([\w-]+))?$/.exec(target) ?? []
  if (id !== undefined) {
    const scenario = await loadScenario(toScenarioId(id))
    if (scenario.sandbox !== undefined) throw new Error(`“${id}” is a sandbox. Write “sandbox:${scenario.sandbox}”.`)
    const page = getScenarioPath(id)
    if (variant === undefined) return { scenario, page }
    return { scenario: applyScenarioVariant(scenario, variant), page: `${page}?variant=${variant}` }
  }
  const [, slug, task = ''] = /^sandbox:([\w-]+)(\?task=[1-3])?$/.exec(target) ?? []
  if (slug === undefined)
    throw new Error(
      `Found “${target}”. Expected a target such as “scenario:write-concern?variant=fixed” or “sandbox:raft?task=3”.`,
    )
  await loadAlgorithmSandbox(slug)
  return { scenario: await loadScenario(slug), page: `/algorithms/${slug}/${task}` }
}

/** Returns the `href` of a link. */
export async function resolveLink(target: string): Promise<string> {
  const [scheme, name = ''] = target.split(/:(.*)/)
  switch (scheme) {
    case 'https':
      return target
    case 'notes':
      return toPageHref(
        getNotesPath({
          id: requireOneOf(
            name,
            topics.map(({ id }) => id),
          ),
        }),
      )
    case 'worksheet':
      return toPageHref(`/practice/worksheet/#${requireOneOf(name, worksheetKindIds)}`)
    default:
      return toPageHref((await resolveRun(target)).page)
  }
}

function requireOneOf(name: string, names: readonly string[]): string {
  if (!names.includes(name)) throw new Error(`Found “${name}”. Expected one of: ${names.join(', ')}.`)
  return name
}

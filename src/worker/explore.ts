import { loadProtocolFor } from '#content/protocol-registry.ts'
import type { Scenario } from '#core/engine/scenario/schema.ts'
import { fitToRun } from '#runtime/explore/cases/fit.ts'
import { checkFurtherCases, type CaseReport, type FurtherOptions } from '#runtime/explore/cases/further-cases.ts'
import type { GuaranteeReport } from '#runtime/explore/report/guarantee-report.ts'
import { checkGuarantees } from '#runtime/explore/search/guarantees.ts'
import { loadProblem, type ProblemRequest } from '#runtime/explore/cases/loader.ts'
import { StateGraph } from '#runtime/explore/search/outcomes.ts'
import { createOpening, type Problem } from '#runtime/explore/cases/problem.ts'
import { findContinuedRun } from '#runtime/explore/report/run-end.ts'
import { findScenarioViolations } from '#runtime/program-tests/challenge-case.ts'

/** The exhaustive searches. They do not yield, so the page reserves a worker, and ends it to cancel. */

type ProgressListener = (states: number) => void

/** The last graph that was built. */
let graph: StateGraph | undefined

async function loadSupported(request: ProblemRequest): Promise<Problem> {
  const problem = await loadProblem(request)
  if ('whyUnsupported' in problem)
    throw new Error(`An exhaustive search cannot decide this, because ${problem.whyUnsupported}.`)
  return problem
}

export const api = {
  async describeOpening(request: ProblemRequest) {
    const { requests, healing } = createOpening(await loadSupported(request))
    return { requests, healing }
  },
  findContinuedRun: async (request: ProblemRequest) => findContinuedRun(await loadSupported(request)),
  findViolations: async (scenario: Scenario) => findScenarioViolations(scenario, await loadProtocolFor(scenario)),
  fitToRun: async (request: ProblemRequest) => fitToRun(await loadSupported(request)),
  checkGuarantees: async (
    request: ProblemRequest,
    maxStates: number,
    onProgress?: ProgressListener,
    onViolation?: (report: GuaranteeReport) => void,
  ) => checkGuarantees(await loadSupported(request), { maxStates, onProgress, onViolation }),
  async checkFurtherCases(
    main: ProblemRequest,
    first: GuaranteeReport,
    options: FurtherOptions,
    onReport: (report: CaseReport) => Promise<void>,
  ) {
    for await (const report of checkFurtherCases(main, first, options)) await onReport(report)
  },
  async buildGraph(request: ProblemRequest, maxStates: number, onProgress: ProgressListener) {
    graph = new StateGraph(await loadSupported(request), { maxStates, onProgress })
    return graph.report
  },
  witnessTo: (state: number) => graph?.witnessTo(state),
  follow: (scenario: Scenario) => graph?.follow(scenario),
}

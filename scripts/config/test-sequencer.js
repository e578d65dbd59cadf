import { readFileSync } from 'node:fs'
import { BaseSequencer } from 'vitest/node'

/** @param {import('vitest/node').TestSpecification} file */
const needsDom = ({ moduleId }) => readFileSync(moduleId, 'utf8').startsWith('// @vitest-environment')

/**
 * Runs the tests that need a DOM last. Vitest replaces a worker when the environment changes, and a new worker must load
 * and optimize the simulator again.
 */
export class DomTestsLastSequencer extends BaseSequencer {
  /** @override @param {import('vitest/node').TestSpecification[]} files */
  async sort(files) {
    const sorted = await super.sort(files)
    const domTests = sorted.filter(needsDom)
    return [...sorted.filter((file) => !domTests.includes(file)), ...domTests]
  }
}

import type { LinearizabilityProblem } from '../problem.ts'
import { createCounterModel } from './counter.ts'
import type { SequentialModel } from './sequential-model.ts'
import { createMultiRegisterModel } from './multi-register.ts'
import { createMutexModel } from './mutex.ts'
import { createRegisterModel } from './register.ts'
import { createQueueModel } from './queue.ts'
import { createKvModel, createListModel } from './append-string-and-list.ts'
import { createSetModel } from './set.ts'

/** Creates the sequential model for a problem's calls. The problem must have passed `whyHistoryNotCheckable`. */
export function createSequentialModel(problem: LinearizabilityProblem): SequentialModel {
  switch (problem.model) {
    case 'register':
    case 'cas-register':
      return createRegisterModel(problem)
    case 'multi-register':
      return createMultiRegisterModel(problem)
    case 'kv':
      return createKvModel(problem)
    case 'mutex':
      return createMutexModel()
    case 'list':
      return createListModel(problem)
    case 'set':
      return createSetModel(problem)
    case 'counter':
      return createCounterModel(problem)
    case 'fifo-queue':
    case 'unordered-queue':
      return createQueueModel(problem)
    default:
      throw new RangeError(`no sequential model of ${problem.model}`)
  }
}

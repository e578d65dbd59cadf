import { ScenarioError } from '../scenario/errors.ts'

/** Returns the message of the `ScenarioError` that `parse` throws, or `accepted`. */
export function getScenarioErrorText(parse: () => unknown): string {
  try {
    parse()
  } catch (error) {
    if (error instanceof ScenarioError) return error.message
    throw error
  }
  return 'accepted'
}

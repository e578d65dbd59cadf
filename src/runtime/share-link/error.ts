import { InputLimitExceededError, ScenarioError } from '../../core/engine/scenario-errors.ts'

/** An error in opening or creating a share link. No part of the link has been applied. */
export class ShareLinkError extends Error {
  override readonly name = 'LinkError'
  readonly problem: string
  readonly remedy: string
  /** The location of the problem, if known: a character position in the link, or a field path. */
  readonly location: string | undefined

  constructor(problem: string, remedy: string, location?: string) {
    super(`${problem} ${remedy}`)
    this.problem = problem
    this.remedy = remedy
    this.location = location
  }
}

export const COPY_LINK_AGAIN_HINT = 'Copy it again, from its beginning to its end.'
export const SAVE_AS_FILE_HINT = 'Save the run as a file instead.'
export const RELOAD_PAGE_HINT = 'Reload the page, or update the program, and open it again.'

/** Converts a `ScenarioError` to a `ShareLinkError` with its path. Returns other errors unchanged. */
export function toShareLinkError(error: unknown): unknown {
  if (!(error instanceof ScenarioError)) return error
  return new ShareLinkError(
    `The link holds a run that this program cannot play. At ${error.path || 'the scenario'} it has ${error.found}; ` +
      `expected ${error.expected}.`,
    error instanceof InputLimitExceededError
      ? 'Ask for a smaller one.'
      : 'If it was made by a newer Faultline, reload the page or update the program.',
    error.path,
  )
}

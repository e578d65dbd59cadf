import { LinkError } from '../error.ts'

/** Returns the message of the `LinkError` that `action` throws, or 'none'. Any other error propagates. */
export function getLinkErrorMessage(action: () => unknown): string {
  try {
    action()
    return 'none'
  } catch (error) {
    if (error instanceof LinkError) return error.message
    throw error
  }
}

import { UsageError } from './command.ts'

/** Returns a hash of this program's code. */
export const getBuildId = (): string => String(import.meta.env['FAULTLINE_BUILD'])

/** Throws `UsageError` if another build wrote the shard, because its results may differ from this build's. */
export function assertSameBuild(fileName: string, build: unknown): void {
  if (build === getBuildId()) return
  throw new UsageError(
    `'${fileName}' was created by a different build of Faultline. Join the shards with that build, or run them again.`,
  )
}

import type { LinkPayload } from '#visualizer/share/link/codec/payload.ts'
import { encodeRunLink } from '#visualizer/share/link/run-link.ts'

/** Returns the fragment that opens a built-in scenario or sandbox. Version 1 with `AAAA` means that it has no checksum. */
export const linkToRun = (
  preset: string,
  changes: Partial<Pick<LinkPayload, 'variant' | 'edits' | 'moment'>>,
): string => encodeRunLink({ base: { preset }, edits: {}, ...changes, protocolVersion: 1, checksum: 'AAAA' })

import { isRecord } from '../../core/engine/errors.ts'
import { parseLecture, type Lecture, type LecturePart } from '../../runtime/lecture/lecture.ts'
import { LinkError } from '../../runtime/share-link/error.ts'
import { translate } from '../../lib/i18n.ts'
import { FileError } from '../saved-work/file-error.ts'
import { toFileError, parseJsonFile } from '../saved-work/workspace-file.ts'
import { strings } from '../saved-work/strings.ts'
import { preloadPartInfo } from './part-info.ts'
import { forEachWithProgress } from '../../ui/state/time-slicing.ts'
import { openPartLink } from './open-part.ts'
import { type LongTaskContext } from '../../ui/state/long-task.ts'

const LATEST_VERSION = 1

/** Parses a lecture file and checks that every part opens. Throws `FileError`. `file` is the file's name. */
export async function readLectureFile(content: string, file: string): Promise<Lecture> {
  const json = parseJsonFile(content, file)
  const found = isRecord(json) ? json['lecture'] : undefined
  if (typeof found === 'number' && found > LATEST_VERSION) {
    throw new FileError(strings.newerFile({ file, found, newest: LATEST_VERSION }))
  }
  let path = ''
  try {
    const lecture = parseLecture(json)
    await forEachWithProgress(lecture.parts, (part, index, task) => {
      path = `parts[${index}]`
      return validateLecturePart(part, task)
    })
    return lecture
  } catch (error) {
    if (!(error instanceof LinkError)) throw toFileError(file, error, path)
    throw new FileError(strings.invalidLink({ file, place: `${path}.run`, problem: translate(error.message) }))
  }
}

/**
 * Checks that an untrusted part opens and that its run terminates. Throws `LinkError` or `ScenarioError` if not, and
 * `AbortError` if cancelled.
 */
export async function validateLecturePart(part: LecturePart, task: LongTaskContext): Promise<void> {
  // Built-in scenarios were already checked at build time.
  if (part.run !== undefined) await openPartLink(part.run, task)
  await preloadPartInfo(part, task.signal)
}

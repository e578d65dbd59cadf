import { isRecord } from '../../core/engine/errors.ts'
import { parseLecture, type Lecture, type LecturePart } from '../../runtime/lecture/lecture.ts'
import { LinkError } from '../../runtime/share-link/error.ts'
import { translate } from '../../lib/i18n.ts'
import { FileError } from '../saved-work/error.ts'
import { asFileError, readJson } from '../saved-work/file.ts'
import { strings } from '../saved-work/strings.ts'
import { learn } from './part-info.ts'
import { forEachWithProgress } from '../../ui/state/time-slicing.ts'
import { openRecorded } from './open-part.ts'
import { type LongTaskContext } from '../../ui/state/long-task.ts'

const version = 1

/** A lecture of which every part was opened once. `file`: its name. Throws a `FileError` that names the place and what to do. */
export async function readLectureFile(content: string, file: string): Promise<Lecture> {
  const json = readJson(content, file)
  const found = isRecord(json) ? json['lecture'] : undefined
  if (typeof found === 'number' && found > version) {
    throw new FileError(strings.newerFile({ file, found, newest: version }))
  }
  let place = ''
  try {
    const lecture = parseLecture(json)
    await forEachWithProgress(lecture.parts, (part, at, task) => {
      place = `parts[${at}]`
      return tryPart(part, task)
    })
    return lecture
  } catch (error) {
    if (!(error instanceof LinkError)) throw asFileError(file, error, place)
    throw new FileError(strings.wrongLink({ file, place: `${place}.run`, problem: translate(error.message) }))
  }
}

/**
 * Whether a part of somebody else's lecture can be shown, and its run comes to an end. Throws a `LinkError` or a `ScenarioError` where not,
 * and an `AbortError` where somebody stops it.
 */
export async function tryPart(part: LecturePart, task: LongTaskContext): Promise<void> {
  // The library's own were played when the page was built.
  if (part.run !== undefined) await openRecorded(part.run, task)
  await learn(part, task.signal)
}

export const MEGABYTE = 1_000_000
export const MAX_ARCHIVE_BYTES = 500 * MEGABYTE
export const MAX_LMS_TABLE_BYTES = 20 * MEGABYTE

export const isZipName = (path: string): boolean => /\.zip$/i.test(path)

/** The LMS that a file's path comes from, and the student that it names. */
export interface StudentInLmsPath {
  readonly lms: 'moodle' | 'canvas'
  readonly id: string
  readonly name: string
  readonly isLate: boolean
  readonly fileName: string
  /** True for Moodle's export of the text that the student typed into its editor. */
  readonly isOnlineText?: boolean
  /** Canvas numbers uploads in ascending order. */
  readonly uploadId?: number
}

/** See `get_student_prefix` in Moodle's `mod/assign/classes/downloader.php`. */
const MOODLE_PATH = /^(?:[^/]*\/)*?([^/]*?)(?:_(\d+))?_assignsubmission_([a-z\d]+)(?:_?\/|_)(.+)$/s
/** See `get_filename` in Canvas's `lib/content_zipper.rb`. */
const CANVAS_NAME =
  /^(?:([^\p{Lu}\s.]*?)_)??(?:(LATE|late)_)?((?<=_)\d+|anon_[\dA-Za-z]+)_(?:(\d+)_(.+)|((?:text|link)\.html))$/su

/** Finds the student in a path. The leftmost match wins, because the student chooses the rest of the path. */
export function findStudentInLmsPath(path: string): StudentInLmsPath | undefined {
  if (path.length > 2000) return undefined
  const baseName = path.slice(path.lastIndexOf('/') + 1)
  const [, name = '', late, id, uploadId, upload, page] = CANVAS_NAME.exec(baseName) ?? []
  const fileName = upload ?? page ?? ''
  if (id !== undefined && !path.slice(0, -fileName.length).includes('_assignsubmission_'))
    return { lms: 'canvas', id, name, isLate: late !== undefined, fileName, uploadId: Number(uploadId ?? 0) }
  const moodle = MOODLE_PATH.exec(path)
  if (!moodle) return undefined
  const [, owner = '', ownerId = '', plugin, rest = ''] = moodle
  return {
    lms: 'moodle',
    id: ownerId,
    name: owner,
    isLate: false,
    fileName: rest,
    isOnlineText: plugin === 'onlinetext',
  }
}

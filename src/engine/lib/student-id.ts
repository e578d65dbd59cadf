/** Returns the form of a student's id that variants are derived from, so that case and spaces do not matter. */
export const normalizeStudentId = (id: string): string =>
  id.normalize('NFKC').trim().toLowerCase().replaceAll(/\s+/g, ' ')

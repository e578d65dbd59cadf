/** Opens a file that is dropped or picked on an essay page as a custom chapter, unless it is a recording. */
export function listenForChapterDrops(): void {
  const openFile = async (file: File | undefined) => {
    if (!file) return
    const { isRecordingFile, openRecordingInSimulator } = await import('#real-systems/ui/recordings/handover.ts')
    if (await isRecordingFile(file)) return openRecordingInSimulator(file)
    const { openChapterFile } = await import('./custom-chapter.ts')
    const problem = await openChapterFile(file)
    if (problem !== undefined) alert(problem)
  }
  for (const type of ['dragover', 'drop'] as const) {
    addEventListener(type, (event) => {
      if (event.dataTransfer?.types.includes('Files')) event.preventDefault()
    })
  }
  addEventListener('drop', ({ dataTransfer }) => void openFile(dataTransfer?.files[0]))
  addEventListener('change', ({ target }) => {
    if (target instanceof HTMLInputElement && 'chapterFile' in target.dataset) void openFile(target.files?.[0])
  })
}

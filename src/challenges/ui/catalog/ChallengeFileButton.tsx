import { FilePickerButton } from '#visualizer/base/ui/components/FilePickerButton.tsx'

export const ChallengeFileButton = () => (
  <FilePickerButton className="site-chip" label="Challenge file">
    Open a challenge file
  </FilePickerButton>
)

import { FilePickerButton } from '#ui/components/FilePickerButton.tsx'

export const ChallengeFileButton = () => (
  <FilePickerButton className="site-chip" label="Challenge file">
    Open a challenge file
  </FilePickerButton>
)

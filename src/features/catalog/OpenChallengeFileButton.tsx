import { FilePickerButton } from '../../ui/components/FilePickerButton.tsx'

export const OpenChallengeFileButton = () => (
  <FilePickerButton className="site-chip" label="Challenge file">
    Open a challenge file
  </FilePickerButton>
)

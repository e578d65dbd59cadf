import { goToEditorLine } from './ui-state.ts'

export const GoToCodeLineButton = ({ line }: { line: number }) => (
  <button type="button" className="line-button" onClick={() => goToEditorLine(line)}>
    {`line ${line}`}
  </button>
)

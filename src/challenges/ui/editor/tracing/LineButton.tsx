import { goToEditorLine } from '../ui-state.ts'

export const LineButton = ({ line }: { line: number }) => (
  <button type="button" className="line-button" onClick={() => goToEditorLine(line)}>
    {`line ${line}`}
  </button>
)

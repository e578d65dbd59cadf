import { goToLine } from './ui-state.ts'
import { strings } from './strings.ts'

export const LineButton = ({ line }: { line: number }) => (
  <button type="button" className="line-button" onClick={() => goToLine(line)}>
    {strings.line({ line })}
  </button>
)

import { loadWorksheetCase } from '../practice/cases/kind-registry.ts'

export const api = {
  async solve(text: string) {
    const { kind, parsed } = await loadWorksheetCase(text)
    return kind.solve(parsed)
  },
}

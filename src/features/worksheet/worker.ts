import { expose } from 'comlink'
import { loadWorksheetCase } from '../../practice/cases/kind-registry.ts'

expose({
  async solve(text: string) {
    const { kind, parsed } = await loadWorksheetCase(text)
    return kind.solve(parsed)
  },
})

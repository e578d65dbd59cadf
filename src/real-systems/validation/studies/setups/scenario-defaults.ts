export const studyScenarioDefaults = { v: 1, seed: 1, script: [], expect: [] } as const

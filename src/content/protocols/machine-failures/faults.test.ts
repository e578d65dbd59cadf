import { breaks } from '../testing/breaks.ts'
import { survives } from '../testing/survives.ts'
import type { Storms } from '../testing/survives.ts'
import { protocol } from './protocol.ts'
import { frequentFailureOverrides } from './testing/scenarios.ts'

const options: Storms = { protocol, weather: frequentFailureOverrides }

survives('every failed machine is repaired, and a down service uses its working spare', {
  ...options,
  often: { failures: [1, ({ measure: getMetric }) => getMetric('failures')] },
})

breaks(options, { 'spares-are-watched': { seed: 1, by: 'every-breakdown-is-noticed' } })

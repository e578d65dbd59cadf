import { survives } from '../testing/survives.ts'
import { protocol } from './protocol.ts'

survives('IC1 and IC2 hold under message loss, delays and crashes if no general lies', {
  protocol,
  weather: ({ pick }) => ({ nodes: pick('nodes', [3, 4, 7]), network: { delayMs: [1, 10], lossPct: 2 } }),
  often: { 'orders and reports': [100, ({ measure: getMetric }) => getMetric('wordsHeard')] },
})

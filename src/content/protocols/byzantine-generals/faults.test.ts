import { survives } from '../testing/survives.ts'
import { protocol } from './protocol.ts'

survives('whatever is lost, late or dead: as long as nobody lies, nobody goes astray', {
  protocol,
  weather: ({ pick: one }) => ({ nodes: one('nodes', [3, 4, 7]), network: { delayMs: [1, 10], lossPct: 2 } }),
  often: { 'messages between them': [100, ({ measure }) => measure('wordsHeard')] },
})

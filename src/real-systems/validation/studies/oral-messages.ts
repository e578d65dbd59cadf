import type { ValidationStudy, StudySweepPoint } from '../study.ts'
import { studyScenarioDefaults } from './setups/scenario-defaults.ts'

const generalsPaper = {
  title: 'The Byzantine Generals Problem, ACM TOPLAS 4(3)',
  author: 'Leslie Lamport, Robert Shostak and Marshall Pease',
  year: 1982,
  url: 'https://doi.org/10.1145/357172.357176',
}

/** Builds a study point with the fewest generals that OM(m) needs. */
const point = (m: number, lastRound: number, total: number): StudySweepPoint => ({
  label: `OM(${m}), ${3 * m + 1} generals`,
  x: m,
  patch: { nodes: 3 * m + 1, knobs: { m } },
  published: { lastRound: { value: lastRound, tolerance: 0 }, total: { value: total, tolerance: 0 } },
})

export const study: ValidationStudy = {
  title: 'Byzantine generals: messages of OM(m)',
  claim:
    'Among n generals, OM(m) sends up to (n − 1)(n − 2)…(n − m − 1) messages, so its cost grows exponentially with the number of traitors that it tolerates.',
  source: { ...generalsPaper, where: '§3 and §7' },
  provenance: 'The formula in the paper’s conclusion, and the recursive definition of OM(m).',
  isDerived: true,
  assumptions: [
    'The paper’s product counts only the messages of the last round. The total adds the same product for each earlier round: (n − 1) + (n − 1)(n − 2) + …, with m + 1 terms.',
    'All generals are loyal, so no message is withheld. Each value is sent in a message of its own.',
  ],
  tolerance: 'The tolerance is zero, because the counts do not depend on chance.',
  scenario: {
    ...studyScenarioDefaults,
    id: 'oral-messages',
    title: 'One agreement without traitors',
    question: 'How many messages does OM(m) send?',
    sources: [generalsPaper],
    protocol: 'generals',
    knobs: { algorithm: 'oral' },
    nodes: 4,
    clients: 0,
    endMs: 500,
  },
  axis: { title: 'Algorithm' },
  seeds: 1,
  series: {
    lastRound: { title: 'Messages in the last round', unit: '', measure: 'lastRoundOrders', statistic: 'mean' },
    total: { title: 'Messages in all rounds', unit: '', measure: 'messagesSent', statistic: 'mean' },
  },
  points: [point(1, 6, 9), point(2, 120, 156), point(3, 3024, 3609)],
}

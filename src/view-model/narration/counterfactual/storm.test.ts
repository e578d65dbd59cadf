import { describe, expect, test } from 'vitest'
import { loadScenario, scenarioIds } from '../../../content/scenario-registry.ts'
import { loadProtocol } from '../../../content/protocol-registry.ts'
import { timeText } from '../../scene/display-names.ts'
import { breakStory, nameOfStory, storiesOf, storyOf } from './testing/stories.ts'
import { actsText, tryStory } from './testing/trial.ts'

/** Where there is time, more seeds are played, and others. */
const SEEDS = Number(process.env['SEEDS'] ?? 20)
const FIRST_SEED = Number(process.env['FIRST_SEED'] ?? 1)
const FAILURES_MAX = 5

const stories = await Promise.all(
  scenarioIds.map(async (id) => {
    const scenario = await loadScenario(id)
    return storiesOf(scenario, await loadProtocol(scenario.protocol))
  }),
)

/** What is said and not so; with the acts, and a link to the moment. */
function problemsOf(seed: number, name?: string): readonly string[] {
  const told = storyOf(stories, seed, name)
  const story = breakStory(told, seed)
  const { plan } = story.run
  return tryStory(story)
    .filter(({ problems }) => problems.length > 0)
    .map(
      ({ at, said, problems }) => `Seed ${seed}, ${plan.scenario.id}: ${actsText(story)}
  at ${timeText(at, plan)} it says: ${said}
  but: ${problems.join('\n       ')}
  see it on the page: ${story.linkTo(at)}
  pin it:             '${nameOfStory(told)} ${seed}': ${JSON.stringify(problems[0])},`,
    )
}

/** Stories and seeds that once made the page say something else than what had happened, and what that was. */
const pinned: Readonly<Record<string, string>> = {
  'F3 260': 'a write was “kept” that only the disk of a dead server had',
  'D1/larger 3624': 'a write was “kept” that only a message had, on its way',
  'E3/opening 470': 'a write was “kept” that lay in a rollback, which nobody reads',
  'F2 3958': 'two writes were “lost” that a message had, which waited at a server that was paused',
  'H1/both-write 129':
    '“nobody else noticed” a new server that lacked what the others had, which the panel called a broken promise',
  'H1/both-write 1700319': 'an old value was read twice, and one of them did not count: its number was the higher one',
  'D1/fixed 52035': 'a write was “within reach” that a later one had replaced',
  'J4/compared 52081': 'only “ ” had noticed a server that was new',
  'G3/cas 52156': 'a removed server had taken a copy along, and “every answer is the same” was all that was said',
  'H2/b-dies 52159': 'a server was back with eight writes, and nobody said so',
  'E5 9000084': 'three writes were lost 904 ms later, and the judge counted rows that somebody else was shown',
  'C8 1797798744': 'a “promise still held” beside a photo that was lost all the same',
  'I6 77100360': 'a transfer that nobody can judge any more, and the judge took it for judged',
  'K2 770000003': 'looks that found nothing were counted before anybody had heard of them',
  'F11/two-tongues 64115': 'nobody did “the opposite of Eli”, whose next order was still on its way',
  'I6/ask-the-other 88108': 'answers that came too late were “the same”',
  'C5/fixed 770000031': 'it took more words than anybody reads to name six servers',
  'E5 31138':
    'a promise with a long name made a sentence that nobody reads, and the judge took rows that another had rolled back for replaced',
  'G4 120252': 'the last copy of a write was “only at risk”, and the judge took an older write for a later one',
  'G6 120253': '65 guests were gone, and the judge took one for under way that was only being read out to a client',
  'I6/fixed 800098': '“all the money was there” as soon as a new bank had brought its own',
  'I5/guard-changed 800178': '“Ana’s the transaction” took longer',
  'C7 800219': 'a write that only the learner had asked for “would have no OK” without being asked for',
  'D11/overtaken 62300531': 'a count that was 20 euros short later, which the judge took for short before it was made',
  'K8 143': 'a reader looked for repetitions since somebody had told it to, and the judge counted them',
  'F3/five 7000060': 'a write was “out of reach” that the server which had it would let go of once it was back',
  'F3/five 700042': 'Ana “heard OK” where the answer said what nobody understands, “instead” of hearing OK',
}

describe('what the last act has changed is told as it was, whoever did what', () => {
  test(`${SEEDS} seeds from ${FIRST_SEED}`, { timeout: 120_000 + 3000 * SEEDS }, () => {
    const failures: string[] = []
    for (let seed = FIRST_SEED; seed < FIRST_SEED + SEEDS && failures.length < FAILURES_MAX; seed++) {
      failures.push(...problemsOf(seed))
    }
    expect(failures.join('\n\n')).toBe('')
  })

  test.each(Object.entries(pinned))('%s: %s', (each) => {
    const [name, seed] = each.split(' ')
    expect(problemsOf(Number(seed), name).join('\n\n')).toBe('')
  })
})

import type { Micros, Protocol } from '../../../../core/engine/protocol.ts'
import type { Intervention } from '../../../../core/engine/interventions.ts'
import { applyVariant } from '../../../../core/engine/parse-scenario.ts'
import type { Scenario } from '../../../../core/engine/scenario.ts'
import { createShareLink } from '../../../../runtime/share-link/share-run.ts'
import { Run } from '../../../../runtime/run.ts'
import { diceOf, randomAct } from './random-acts.ts'

/** A scenario as it is, or as one of its variants. */
export interface Story {
  readonly origin: Scenario
  readonly variant?: string
  readonly scenario: Scenario
  readonly protocol: Protocol
}

export const storiesOf = (scenario: Scenario, protocol: Protocol): readonly Story[] => [
  { origin: scenario, scenario, protocol },
  ...(scenario.variants ?? []).map(({ id }) => ({
    origin: scenario,
    variant: id,
    scenario: applyVariant(scenario, id),
    protocol,
  })),
]

/** What a learner did: a line more, or one of the story's less. */
export interface Done {
  readonly intervention: Intervention
  readonly isTakenAway: boolean
}

export interface Broken {
  readonly run: Run
  /** By time. */
  readonly acts: readonly Done[]
  /** When somebody looks: right after each act, on the way, and at the end; in µs. */
  readonly looks: readonly number[]
  /** Opens the run on the page, at that moment. */
  readonly linkTo: (at: Micros) => string
}

/** `E3`, `E3/fixed` */
export const nameOfStory = ({ origin, variant }: Story): string =>
  variant === undefined ? origin.id : `${origin.id}/${variant}`

/** Scenarios by turns, and of each its variants; or the one of that name, since a new scenario changes whose turn it is. */
export function storyOf(all: readonly (readonly Story[])[], seed: number, name?: string): Story {
  const variants = all[seed % all.length] ?? []
  const story =
    name === undefined
      ? variants[Math.floor(seed / all.length) % variants.length]
      : all.flat().find((each) => nameOfStory(each) === name)
  if (!story) throw new RangeError(`no story ${name ?? `for seed ${seed}`}`)
  return story
}

const told = new WeakMap<Story, Run>()

/** One act or two at random moments, the same for the same seed. */
export function breakStory(story: Story, seed: number): Broken {
  const dice = diceOf(seed)
  let run = told.get(story) ?? Run.create(story.scenario, story.protocol)
  told.set(story, run)
  const { endsAt, pace } = run.plan
  const acts: Done[] = []
  let from = 0
  for (let i = 0; i < (dice.chance('two') < 0.3 ? 2 : 1); i++) {
    run.timeline.advanceTo(endsAt)
    const at = dice.integer(`at ${i}`, from, Math.max(from, endsAt - 1))
    const [line] = run.plan.script
    if (line && i === 0 && dice.chance('takes away') < 0.1) {
      acts.push({ intervention: line, isTakenAway: true })
      run = run.edit(run.plan.script.filter((each) => each !== line))
      from = Math.round(line.atMs * 1000) + 1
      continue
    }
    const before = run.plan.script
    run = run.intervene(run.timeline.momentAt(at), randomAct(run, at, diceOf(seed + 1e6 * (i + 1))))
    const act = run.plan.script.find((each) => !before.includes(each))
    if (act) acts.push({ intervention: act, isTakenAway: false })
    from = at + 1
  }
  run.timeline.advanceTo(endsAt)
  const looks = acts.flatMap(({ intervention: line }, i) => {
    const at = Math.round(line.atMs * 1000)
    const soon = Math.min(endsAt, at + dice.integer(`soon ${i}`, 1, Math.ceil(pace * 2000)))
    return [at, soon, dice.integer(`later ${i}`, at, endsAt)]
  })
  return {
    run,
    acts,
    looks: [...new Set([...looks, endsAt])].toSorted((a, b) => a - b),
    linkTo: (at) => {
      const { scenario, protocol } = run.plan
      const made = { protocolVersion: protocol.version, checksum: run.timeline.checksum() }
      return createShareLink({ ...story, isPreset: true, scenario, moment: { at }, ...made }, protocol)
    },
  }
}

import { expect, test } from 'vitest'
import { Animator } from '../../../ui/stage/draw/animator.ts'
import { FilmClock } from './record.ts'

test('after its first shot a movement of 250 ms takes seven more of 40 ms, and ends exactly there', () => {
  const clock = new FilmClock()
  const ages: number[] = []
  new Animator(() => false, clock).run(250, (age) => ages.push(age))
  for (let shot = 0; shot < 10; shot++) clock.advance(40)
  expect(ages).toHaveLength(8)
  expect(ages.every((age, i) => age > (ages[i - 1] ?? -1))).toBe(true)
  expect(ages.at(-1)).toBe(250)
})

test('what was taken back does not happen', () => {
  const clock = new FilmClock()
  const ages: number[] = []
  const motion = new Animator(() => false, clock)
  motion.run(250, (age) => ages.push(age))
  clock.advance(40)
  motion.stop()
  clock.advance(40)
  expect(ages).toHaveLength(2)
})

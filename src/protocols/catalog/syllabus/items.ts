/** Finds the items of the course by their ids. A challenge is identified here by the name in its URL. */
import { toScenarioId } from '../scenario-registry.ts'
import { chapters, topics } from './course.ts'
import type { Activity, Chapter, Topic } from './definition.ts'

/** Returns the id of an item that a topic lists. Only a scenario's id differs from its name. */
export const toItemId = (activity: Activity, name: string): string => (activity === 'watch' ? toScenarioId(name) : name)

/** Returns the ids of a topic's items of one kind: first the required ones, and then the optional ones. */
export function listTopicItems(topic: Topic, activity: Activity): readonly string[] {
  const optional: Pick<Topic, Activity> = topic.optional ?? {}
  const names = [...(topic[activity] ?? []), ...(optional[activity] ?? [])]
  return names.map((name) => toItemId(activity, name))
}

/** Returns the id of a topic's first required scenario. */
export const findFirstScenarioId = (topic: Topic | undefined): string | undefined => topic?.watch?.map(toScenarioId)[0]

/** Returns the topic of a scenario (`watch`), sandbox (`experiment`), question type (`practice`) or challenge (`code`). */
export const findTopic = (activity: Activity, id: string): Topic | undefined =>
  topics.find((topic) => listTopicItems(topic, activity).includes(id))

/** Returns the topic whose `borrows` has the scenario. */
export const findBorrower = (scenarioId: string): Topic | undefined =>
  topics.find(({ borrows }) => borrows?.map(toScenarioId).includes(scenarioId))

/** Returns the chapter whose page lists an item. */
export function findChapter(activity: Activity, id: string): Chapter | undefined {
  const borrower = activity === 'watch' ? findBorrower(id) : undefined
  const topic = borrower ?? findTopic(activity, id)
  return topic && chapters.find((chapter) => chapter.topics.includes(topic))
}

/** Returns a scenario's chapter. A user's scenario may name one by its title, with or without a prefix such as `6 · `. */
export const findScenarioChapter = ({
  id,
  chapter,
}: {
  id: string
  chapter?: string | undefined
}): Chapter | undefined =>
  chapters.find(({ title }) => title === chapter?.replace(/^\d+ · /, '')) ?? findChapter('watch', id)

/** Lists the items of one kind in teaching order. Leaves out the ids that `find` does not know, and empty chapters. */
export function groupByChapter<Item>(
  activity: Activity,
  find: (id: string) => Item | undefined,
): readonly { readonly chapter: Chapter; readonly items: readonly Item[] }[] {
  const listIds = (chapter: Chapter) => chapter.topics.flatMap((topic) => listTopicItems(topic, activity))
  return chapters
    .map((chapter) => ({ chapter, items: listIds(chapter).flatMap((id) => find(id) ?? []) }))
    .filter(({ items }) => items.length > 0)
}

/**
 * The course in teaching order. Every scenario, sandbox, question type and challenge belongs to exactly one topic.
 * Browser tests import this file without Vite, so the functions that need a registry are in `items.ts`.
 */
import { agreement } from './agreement.ts'
import { data } from './data.ts'
import type { Chapter, Part, Topic } from './definition.ts'
import { foundations } from './foundations.ts'
import { realSystems } from './real-systems.ts'
import { replication } from './replication.ts'

export const parts: readonly Part[] = [foundations, replication, agreement, data, realSystems]
export const chapters: readonly Chapter[] = parts.flatMap((part) => part.chapters)
export const topics: readonly Topic[] = chapters.flatMap((chapter) => chapter.topics)

/** Chapters are numbered by their position, from 1. */
export const getChapterNumber = ({ id }: Pick<Chapter, 'id'>): number =>
  chapters.findIndex((chapter) => chapter.id === id) + 1

export const getChapterPath = ({ id }: Pick<Chapter, 'id'>): string => `/course/${id}/`

export const getEssayPath = ({ id }: Pick<Chapter, 'id'>): string => `/course/${id}/read/`

export const getNotesPath = ({ id }: Pick<Topic, 'id'>): string => `/notes/${id}/`

/** Returns the page that has the notes of all of a chapter's topics. */
export const getHandoutPath = ({ id }: Pick<Chapter, 'id'>): string => `/course/${id}/notes/`

export const getWorksheetPath = (id: string): string => `/practice/worksheet/#${id}`

/** Returns the page that mixes a topic's recall questions with its generated ones. */
export const getTopicPracticePath = ({ id }: Pick<Topic, 'id'>): string => `/practice/topics/${id}/`

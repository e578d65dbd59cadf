import { createQueryParamAccessor } from '../../ui/browser/query-param.ts'

/** `?workshop` resumes where the user left off; `?workshop=3` opens challenge 3. */
export const challengeUrlParam = createQueryParamAccessor('workshop')

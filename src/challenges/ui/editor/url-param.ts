import { createQueryParamAccessor } from '#visualizer/base/ui/browser/query-param.ts'

/** `?workshop=<key>` opens a stored program, and `?workshop=new` a blank one. */
export const challengeUrlParam = createQueryParamAccessor('workshop')

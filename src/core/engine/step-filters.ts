/** The `filter` of a reducer whose state is complete at the start of the run. */
export const skipsEveryStep = (): boolean => false

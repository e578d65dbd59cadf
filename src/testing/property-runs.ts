/** Returns the number of runs of a property test: `count` with the new seeds of the soak test, and otherwise a quarter. */
export const propertyRuns = (count: number): number => (process.env['PROPERTY_SEED'] ? count : Math.ceil(count / 4))

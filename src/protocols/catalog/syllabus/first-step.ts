/** The scenario that starts the course. The home page links to it without loading the other steps. */
export const FIRST_STEP_PATH = '/scenarios/single-point-of-failure/'

import type { WaivedChecksGetter } from '#testing/protocols/waived-checks.ts'

/** The error bounds are too tight if a message can be faster than a known minimum delay. */
export const getWaivedChecks: WaivedChecksGetter = ({ knobs = {}, network }) =>
  ['minDelayMs', 'minResponseDelayMs'].some((knob) => Number(knobs[knob] ?? 0) > (network?.delayMs?.[0] ?? 0))
    ? ['error-within-bound', 'best-sample-accuracy']
    : []

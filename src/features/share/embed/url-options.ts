export interface EmbedParams {
  /** Whether to show the playback controls. */
  readonly controls: boolean
  readonly autoplay: boolean
  readonly scenario?: string
  readonly variant?: string
  /** The allowed parent origin: `*` for any, or absent if the parameter is not a valid origin. */
  readonly origin?: string
}

export function parseEmbedParams(query: string): EmbedParams {
  const params = new URLSearchParams(query)
  const scenario = params.get('scenario')
  const variant = params.get('variant')
  const origin = parseOrigin(params.get('origin'))
  return {
    controls: params.get('controls') !== '0',
    autoplay: params.get('autoplay') === '1',
    ...(scenario !== null && { scenario }),
    ...(variant !== null && { variant }),
    ...(origin !== undefined && { origin }),
  }
}

/** Parses the `origin` parameter. Returns `undefined` if it is invalid, so that a typo does not allow all. */
function parseOrigin(value: string | null): string | undefined {
  if (value === null) return '*'
  return URL.canParse(value) && new URL(value).origin === value ? value : undefined
}

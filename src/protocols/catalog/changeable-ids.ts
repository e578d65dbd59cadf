const files = Object.keys(import.meta.glob('../*/teaching/changeable.ts'))

/** The protocols whose code a user can change. Each has its id as the name of its folder and of its main sandbox. */
export const changeableProtocolIds: readonly string[] = files.map((file) => file.split('/')[1] ?? '')

/** The sandboxes of which `docs/examples` has a short version, as a module. */
export const starterSlugs = ['token-ring', 'ricart-agrawala', 'chang-roberts', 'reliable-broadcast', 'primary-backup']

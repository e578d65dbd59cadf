const files = Object.keys(import.meta.glob('./protocols/*/changeable.ts'))

/** The protocols whose code a user can change. Each has its id as the name of its folder and of its main sandbox. */
export const changeableProtocolIds: readonly string[] = files.map((file) => file.split('/')[2] ?? '')

/** Returns the name of a sandbox's or scenario's file without its folder and extension. It is also the name in its URL. */
export const getFileName = (file: string): string => file.slice(file.lastIndexOf('/') + 1, file.lastIndexOf('.'))

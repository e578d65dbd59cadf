import { gunzipSync } from 'fflate'

/** Decompresses gzip data. Kept in its own module so that only builds with an inlined interpreter load it. */
export const gunzip = (bytes: Uint8Array): Uint8Array => gunzipSync(bytes)

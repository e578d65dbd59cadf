/** Reads gzipped JSON that the single-file build inlined under `id`. Returns `undefined` in other builds. */
export async function readInlinedAsset<T>(id: string): Promise<T | undefined> {
  const base64 = document.getElementById(id)?.textContent
  if (!base64) return undefined
  const { body } = await fetch(`data:application/gzip;base64,${base64}`)
  return (await new Response(body?.pipeThrough(new DecompressionStream('gzip'))).json()) as T
}

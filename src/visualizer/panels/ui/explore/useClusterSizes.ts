import { toNodeSpecs } from '#core/engine/scenario/node-names.ts'
import { formatClusterSize } from '#features/algorithms/sandbox/useSandboxActions.ts'
import { useAlgorithmSandbox } from '#features/algorithms/sandbox/useAlgorithmSandbox.ts'

const MAX_SERVERS = 9

/** Returns the numbers of servers with which the shown sandbox can be explored, and the sandbox's name for them. */
export function useClusterSizes() {
  const sandbox = useAlgorithmSandbox()
  const sizes = sandbox?.sizes.map((size) => toNodeSpecs('n', sandbox.setup(size).nodes).length) ?? []
  return {
    sizes: sizes.filter((servers) => servers <= MAX_SERVERS),
    formatSize: (servers: number) => formatClusterSize(servers, sandbox?.counted),
  }
}

import { expose } from 'comlink'

/** The script of every Web Worker. It loads a service's code on the first call. See `ui/browser/workers.ts`. */

const services = {
  batch: () => import('./batch.ts'),
  challenge: () => import('./challenge.ts'),
  change: () => import('./change.ts'),
  explore: () => import('./explore-service.ts'),
  faultSearch: () => import('./fault-search.ts'),
  gif: () => import('./gif.ts'),
  gradebook: () => import('./gradebook.ts'),
  history: () => import('./history.ts'),
  progress: () => import('./progress.ts'),
  result: () => import('./result.ts'),
  worksheet: () => import('./worksheet.ts'),
}

export type ServiceName = keyof typeof services
export type Service<Name extends ServiceName> = Awaited<ReturnType<(typeof services)[Name]>>['api']

/** All calls of a service wait for the same promise, so that they start in order. */
const loaded: Partial<Record<ServiceName, Promise<{ api: object }>>> = {}

async function callService(name: ServiceName, method: string, ...args: unknown[]): Promise<unknown> {
  const { api } = await (loaded[name] ??= services[name]())
  return Reflect.apply(Reflect.get(api, method), api, args)
}
export type CallService = typeof callService

expose(callService)

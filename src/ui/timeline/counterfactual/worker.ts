import { expose } from 'comlink'
import { counterfactualWorkerApi } from './worker-api.ts'

expose(counterfactualWorkerApi)

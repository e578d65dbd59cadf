import { expose } from 'comlink'
import { counterfactualApi } from './worker-api.ts'

expose(counterfactualApi)

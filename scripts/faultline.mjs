#!/usr/bin/env node
/** The `faultline` executable. A clone runs its sources, and the npm package has the tool already built. */
import { existsSync } from 'node:fs'

const isClone = existsSync(new URL('../src', import.meta.url))
await import(isClone ? './build/run-cli.mjs' : '../pkg/cli.mjs')

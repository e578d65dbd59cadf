/** QuickJS with XState in it. Import this module lazily: only a module with an ordinary machine needs it. */
import { loadQuickJs } from '#engine/interpreter/quickjs/download.ts'
import { createGuestVm } from '../guest.ts'
import { script } from '../in-guest/machines-main.js?quickjs'

export const loadMachineVm = loadQuickJs((wasm) => createGuestVm(wasm, script))

import type { Config, NodeBootInfo, NodeKind, Protocol } from '#core/engine/protocol.ts'
import type { CodeChange } from '#core/engine/scenario/schema.ts'
import { loadQuickJs } from '#core/interpreter/quickjs/download.ts'
import type { Machine } from '#core/protocol-kit/node.ts'
import { isSameJsonValue } from '#lib/json-equality.ts'
import { groupBy } from '#lib/lists.ts'
import { memoizeWeak } from '#lib/memoize.ts'
import { omit } from '#lib/omit.ts'
import { applyCodeChange, findAddedInput, findAffectedMethods } from './change.ts'
import { CodeChangeError } from './error.ts'
import { describeStep, getFactTemplates } from './facts.ts'
import { createGuestVm, Guest } from './guest.ts'
import { bootInGuest, createChangedMachine, type ChangedCode } from './machine.ts'
import { assertRunWithinLimits, Meter } from './meter.ts'
import { listCodeParts } from './parts.ts'
import type { Changeable } from './schemas.ts'
import { readMachines, type DeclaredMachine } from './statechart.ts'

const loadGuestVm = loadQuickJs(createGuestVm)

/** Returns a protocol whose servers run the changed code. Throws a `CodeChangeError`, and so can any of its steps. */
export async function createChangedProtocol(
  original: Protocol,
  changeable: Changeable,
  change: CodeChange,
): Promise<Protocol> {
  const { source, facts } = changeable
  const text = applyCodeChange(source.text, change)
  const parts = listCodeParts(text)
  const originalParts = listCodeParts(source.text)

  // Classes can have methods with the same name. The line of such a method is not known.
  const partsByIdentifier = groupBy(parts, ({ identifier }) => identifier)
  const findLine = (identifier: string) => {
    const [part, other] = partsByIdentifier.get(identifier) ?? []
    return other ? undefined : part?.line
  }

  const guestVm = await loadGuestVm()
  const guest = new Guest(guestVm, { ...source, text })
  const ids = Object.keys(changeable.fields)
  const declared = readMachines(guest, ids)

  // Native methods are not metered, and trust their events. Another statechart could call them often, or on any event.
  const unchanged = readMachines(new Guest(guestVm, source), ids)
  const hasOwnStatechart = ids.some((id) => !isSameJsonValue(declared.get(id)?.config, unchanged.get(id)?.config))

  const code: ChangedCode = {
    original,
    changeable,
    guest,
    meter: new Meter(),
    isAffected: hasOwnStatechart ? () => true : findAffectedMethods(originalParts, parts),
    findLine,
    checkSettings: memoizeWeak((config: Config) => checkSettings(config, changeable)),
  }

  const roles = Object.entries(original.roles).map(([role, kind]) => [role, toChangedKind(kind, declared, code)])
  const addedInput = findAddedInput(originalParts, parts)
  return {
    ...withoutClaims(original),
    isChanged: true,
    ...(addedInput && { addedInput }),
    noteTemplates: { ...original.noteTemplates, ...getFactTemplates(facts) },
    describeStep: (before, after) => attempt(() => describeStep(facts, before, after)),
    roles: Object.fromEntries(roles),
    meter: { fuelUsage: code.meter.usage, assertRunWithinLimits },
  }
}

function checkSettings(config: Config, { settings = {} }: Changeable): void {
  const ruleOff = Object.keys(config.rules).find((rule) => !config.rules[rule])
  if (ruleOff !== undefined)
    throw new CodeChangeError(`It has no switch for the safety rule ${ruleOff}. Turn the rule on, and change the code.`)

  for (const [setting, value] of Object.entries(settings)) {
    if (config[setting] !== value) throw new CodeChangeError(`It runs only if the setting ${setting} is "${value}".`)
  }
}

function toChangedKind(kind: NodeKind, declared: ReadonlyMap<string, DeclaredMachine>, code: ChangedCode): NodeKind {
  const changed = new Map(
    kind.machines.flatMap((native) => {
      const machine = declared.get(native.id)
      return machine ? [[native.id, createChangedMachine(native as Machine, machine, code)]] : []
    }),
  )
  if (changed.size === 0) return kind

  return {
    ...kind,
    machines: kind.machines.map((native) => changed.get(native.id) ?? native),
    start(boot: NodeBootInfo) {
      code.checkSettings(boot.config)

      // The original only selects the machine.
      const { id } = kind.start({ ...boot, disk: undefined } as NodeBootInfo<never>).machine
      const context = bootInGuest(id, declared.get(id) as DeclaredMachine, boot, code)
      return { machine: changed.get(id) as Machine, context }
    },
  }
}

/** Removes what only the original is known to do. A view that fails on an unexpected state shows the state's name. */
function withoutClaims(original: Protocol): Protocol {
  return {
    ...omit(original, 'configWarnings', 'laneLabels', 'estimateStepCost'),
    title: `${original.title}, changed`,
    idLabels: omit(original.idLabels ?? {}, 'guards'),
    view: (node) => attempt(() => original.view(node)) ?? { kind: 'other', label: node.leaf.path },
    visuals: (node) => attempt(() => original.visuals?.(node)) ?? [],
  }
}

function attempt<Result>(compute: () => Result): Result | undefined {
  try {
    return compute()
  } catch {
    return undefined
  }
}

/** Display names by id. Links and checksums contain the ids, so an id cannot be renamed. */
export type DisplayNamesById = Readonly<Record<string, string>>

/** A part of a protocol, such as a rule or an operation, that exists only with some settings. */
export interface SettingDependent {
  /** The values that each of these knobs must have: `{ algorithm: ['lamport', 'isis'] }`. Default: any. */
  readonly only?: Readonly<Record<string, readonly (string | number | boolean)[]>>
}

export const appliesWithSettings = ({ only }: SettingDependent, config: Readonly<Record<string, unknown>>): boolean =>
  only === undefined || Object.entries(only).every(([name, values]) => values.some((value) => value === config[name]))

export type ProtocolKnob =
  | KnobSpec<'number', number, { readonly min: number; readonly max: number; readonly step?: number }>
  | KnobSpec<'range', readonly [number, number], { readonly min: number; readonly max: number }>
  | KnobSpec<'choice', string, KnobChoices>
  | KnobSpec<'flag', boolean, object>
  /** Free text, such as a list of ids. The protocol checks it in `validateSetup`. `example` is a placeholder. */
  | KnobSpec<'text', string, { readonly isFixed: true; readonly example?: string }>

interface KnobChoices {
  readonly choices: readonly string[]
  readonly choiceLabels?: DisplayNamesById
}

type KnobSpec<Kind, V, Extra> = Extra &
  SettingDependent & {
    readonly kind: Kind
    readonly default: V
    readonly label: string
    readonly unit?: string
    /** Shown below the knob. Explains its values and their trade-off. */
    readonly help?: string
    /** The value cannot change during a run, as with the choice of an algorithm. Changing it starts a new run. */
    readonly isFixed?: true
    /** A running node may never see a new value, so the app applies a change from the start of the run. */
    readonly isReadAtStart?: true
  }

export interface SafetyRule extends SettingDependent {
  readonly id: string
  readonly title: string
  /** One sentence on what goes wrong without the rule, and another if that needs more than this switch. */
  readonly why: string
  readonly source: string
  /** Set if the rule makes the nodes restore the order of sending, so that the network's FIFO links change nothing. */
  readonly ordersMessages?: true
  /** Returns true if the rule concerns a node with this initial disk. The rule is shown only if there is such a node. */
  isUsedBy?(this: void, disk: unknown): boolean
}

/** Why a knob's value does not fit the cluster. The error reads `knobs.<knob>: found <found>; expected <expected>`. */
export interface InvalidKnobReason {
  /** Omit it if the number of servers is wrong. */
  readonly knob?: string
  readonly found: string
  readonly expected: string
}

/** Completes “The algorithm does not guarantee this property …”, as in `without deadlock handling`. False if it does. */
export type Disclaimer = string | false

/** The disclaimer for a violation whose reason is not known. */
export const UNKNOWN_REASON = 'with these settings'

/** The request whose response violated a property. */
export interface ViolatingRequest {
  readonly op: string
  readonly key: string | undefined
  readonly result: unknown
  /** Returns the servers' `context` at the time of the call. */
  getContextsAtCall(this: void): readonly unknown[]
}

/** The facts besides the knobs that a guarantee can depend on. */
export interface RunSetup {
  readonly servers: readonly string[]
  /** The initial disks that the scenario gives to servers. */
  readonly disks?: readonly unknown[]
  /** Returns the nodes that have requested one of these operations, or will do so according to the script. */
  getRequesters(this: void, ...ops: readonly string[]): readonly string[]
  /** The kinds of node of which one has had a clock with an offset or a drift. Default: none. */
  readonly wrongClocks?: readonly ('client' | 'server')[]
  /** If a property can fail for several reasons, this tells which one to give. */
  readonly violatingRequest?: ViolatingRequest | undefined
}

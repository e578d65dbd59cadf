import { NOTATION_NAME_PATTERN, NotationError, type NotationLine, type NotationSource } from '../notation.ts'
import { groupLinesByKeyword, readSingleValueSetting, type NotationSetting } from '../settings.ts'
import { computeOffsetAndDelay, type ClockSyncCase } from './solve.ts'
import { formatExactTime, validateClockTimeText, toExactTime } from './exact-time.ts'

const READING = new RegExp(`^(${NOTATION_NAME_PATTERN})=(.*)$`, 'su')

export const groupClockSyncLines = (lines: readonly NotationLine[]) =>
  groupLinesByKeyword(lines, ['exchange', 'min-delay', 'berkeley', 'tolerance'], 'exchange 1000 1540 1550 1090')

function readDuration(settings: readonly NotationSetting[], keyword: string): string | null {
  const setting = readSingleValueSetting(settings, keyword)
  if (!setting) return null
  const time = validateClockTimeText(setting.line, setting.item)
  if (toExactTime(time) >= 0n) return time
  throw new NotationError(setting.line.number, 'range', `'${keyword}' cannot be negative.`, 'Use 0 or more.')
}

function readExchange({ line, items }: NotationSetting, minDelay: string): string[] {
  if (items.length !== 3 && items.length !== 4)
    throw new NotationError(
      line.number,
      'syntax',
      'An exchange has three or four times.',
      "Write 'exchange t1 t2 t3 t4' or 'exchange t1 ts t4'.",
    )
  const times = items.map((item) => validateClockTimeText(line, item))
  const { t2, t3, delay, error } = computeOffsetAndDelay(times, minDelay)
  const order =
    'Give the times in the order of the events: request sent, request received, response sent, response received.'
  if (t3 < t2)
    throw new NotationError(line.number, 'range', 'The server responds before it receives the request.', order)
  if (delay < 0n) throw new NotationError(line.number, 'range', 'The round-trip delay is negative.', order)
  if (error >= 0n) return times
  const message = `The round-trip delay, ${formatExactTime(delay)}, is less than twice the minimum delay.`
  throw new NotationError(line.number, 'range', message, "Correct the times, or lower 'min-delay'.")
}

function readReadings([setting, second]: readonly NotationSetting[]): ClockSyncCase['readings'] {
  if (!setting) return []
  if (second)
    throw new NotationError(
      second.line.number,
      'duplicate',
      "'berkeley' is given twice.",
      'Put all clocks on one line.',
    )
  const { line, items } = setting
  if (items.length === 0)
    throw new NotationError(line.number, 'missing', 'There are no clocks.', "List them, as in 'berkeley M=180 A=205'.")
  const names = new Set<string>()
  return items.map((item) => {
    const [, name, time = ''] = READING.exec(item) ?? []
    if (name === undefined)
      throw new NotationError(line.number, 'syntax', `'${item}' is not a clock reading.`, "Write it as 'A=205'.")
    if (names.has(name))
      throw new NotationError(
        line.number,
        'duplicate',
        `Clock ${name} is given twice.`,
        'Rename or remove one of the two.',
      )
    names.add(name)
    return { name, time: validateClockTimeText(line, time) }
  })
}

export function parseClockSyncCase({ kindLine, lines }: NotationSource): ClockSyncCase {
  const settings = groupClockSyncLines(lines)
  const minDelay = readDuration(settings['min-delay'], 'min-delay') ?? '0'
  const tolerance = readDuration(settings.tolerance, 'tolerance')
  const exchanges = settings.exchange.map((setting) => readExchange(setting, minDelay))
  const readings = readReadings(settings.berkeley)
  if (exchanges.length + readings.length > 0) return { exchanges, minDelay, readings, tolerance }
  const remedy = "Add a line such as 'exchange 1000 1540 1550 1090' or 'berkeley M=180 A=205'."
  throw new NotationError(kindLine.number, 'missing', 'The case has no exchange and no clock readings.', remedy)
}

export const serializeExchange = (times: readonly string[]): string => `exchange ${times.join(' ')}`

export const serializeBerkeleyReadings = (readings: ClockSyncCase['readings']): string =>
  readings.length > 0 ? `berkeley ${readings.map(({ name, time }) => `${name}=${time}`).join(' ')}` : ''

export const serializeClockSyncCase = ({ exchanges, minDelay, readings, tolerance }: ClockSyncCase): string =>
  [
    'clock-sync',
    ...exchanges.map(serializeExchange),
    minDelay === '0' ? '' : `min-delay ${minDelay}`,
    serializeBerkeleyReadings(readings),
    tolerance === null ? '' : `tolerance ${tolerance}`,
  ]
    .map((line) => line && `${line}\n`)
    .join('')

/** Returns the time that a target id names: `time 0 3` is t4 of the first exchange, and `clock 0` the first reading. */
export function findSelectedClockTime({ exchanges, readings }: ClockSyncCase, target = '') {
  const [type, ...numbers] = target.split(' ')
  const [index = 0, position = 0] = numbers.map(Number)
  const times = type === 'time' ? exchanges[index] : undefined
  return { index, position, times, reading: type === 'clock' ? readings[index] : undefined }
}

// The line that finds offices: words for how they are, figures with a bound, names. What it can't
// read as either is looked for in the names of offices, feeders and lines.
//
//   trễ · phiên bản<1.2 · chưa gửi>3 ngày · khu vực III · không mới · bảo lạc
import type { Office } from '../../base/api/types'
import { folded } from '../../base/format/fold'
import { needsHand } from './useOffices'

type Test = (office: Office, now: number) => boolean

const hourMs = 3_600_000

/** Words for a state, in both languages, without accents. */
const words: [string[], Test][] = [
  [['can xu ly', 'needs attention', 'needs a hand'], needsHand],
  [['tot', 'binh thuong', 'well'], ({ well, attention }) => well === true && !attention],
  [['den hen', 'due'], ({ state }) => state === 'due'],
  [['tre', 'late'], ({ state }) => state === 'late'],
  [['im co ly do', 'mat lien lac co ly do', 'explained'], ({ state }) => state === 'explained'],
  [['im', 'mat lien lac', 'silent'], ({ state }) => state === 'silent' || state === 'explained'],
  [['da cat', 'cat', 'cut off'], ({ state }) => state === 'cut'],
  [['thieu sao luu', 'backup missing'], ({ backup_warning }) => backup_warning !== undefined],
  [['moi', 'new'], ({ state }) => state === 'new'],
  [['dang ket noi', 'ket noi', 'dang noi', 'noi', 'connected'], ({ connected }) => connected],
  ...[1, 2, 3].map((n): [string[], Test] => [
    ['khu vuc', 'kv', 'region'].flatMap((word) => [`${word} ${n}`, `${word} ${'i'.repeat(n)}`]),
    ({ site }) => site.region === n,
  ]),
]

/** A figure that an office has: plain, or an age in hours where a time is asked for. */
type Figure = {
  names: string[]
  value: (office: Office, now: number) => number
  hours?: (office: Office, now: number) => number | null
}

const since = (ms: number | null, now: number) => (ms === null ? null : (now - ms) / hourMs)

const silence = ({ connected, last_ms }: Office, now: number) => (connected ? 0 : (since(last_ms, now) ?? Infinity))

export const figures: Figure[] = [
  {
    names: ['chua gui', 'unsent'],
    value: ({ unsent }) => unsent,
    hours: ({ oldest_ms }, now) => since(oldest_ms, now),
  },
  {
    names: ['sao luu', 'backup'],
    value: ({ backup_ms }, now) => (since(backup_ms, now) ?? NaN) / 24,
    hours: ({ backup_ms }, now) => since(backup_ms, now),
  },
  { names: ['im', 'mat lien lac', 'silent'], value: (office, now) => silence(office, now) / 24, hours: silence },
  { names: ['dia', 'disk'], value: ({ full }) => full },
  { names: ['viec can xem', 'mau thuan', 'conflicts'], value: ({ conflicts }) => conflicts },
  { names: ['may', 'machines'], value: ({ machines }) => machines },
]

const versions = ['phien ban', 'version']

/** What a unit is in hours. */
const units: Record<string, number> = {
  phut: 1 / 60,
  minutes: 1 / 60,
  gio: 1,
  h: 1,
  hours: 1,
  ngay: 24,
  days: 24,
  tuan: 168,
  weeks: 168,
}

const compares: Record<string, (order: number) => boolean> = {
  '<': (order) => order < 0,
  '>': (order) => order > 0,
  '=': (order) => order === 0,
  '<=': (order) => order <= 0,
  '>=': (order) => order >= 0,
}

/** A bound ends after its number or unit, so a space is enough before the next words. */
const anyUnit = ['%', ...Object.keys(units)].join('|')
const endOfBound = new RegExp(`([<>=≤≥] ?v?[\\d.]+(?: ?(?:${anyUnit}))?) (?!(?:${anyUnit})(?: |$))`, 'g')

/** Whether a line is a state or has a bound, and so is no question. */
export const isFilter = (line: string) => /[·<>=≤≥]/.test(line) || words.some(([names]) => names.includes(folded(line)))

/** Which offices a line means. */
export function readSearch(line: string): Test {
  const tests = line
    .split(/[·;]/)
    .flatMap((part) =>
      folded(part).replace(/\s+/g, ' ').replace(', co ly do', ' co ly do').replace(endOfBound, '$1,').split(','),
    )
    .flatMap((part) => readPart(part.trim()))
  return (office, now) => tests.every((test) => test(office, now))
}

function readPart(text: string): Test[] {
  if (text === '') return []
  if (/^\d{5}(\/\w+)?( \d{5}(\/\w+)?)+$/.test(text)) return [({ code }) => text.includes(code)]
  const not = /^(?:khong|not) (.+)$/.exec(text)
  if (not?.[1] !== undefined) {
    const tests = readPart(not[1])
    return [(office, now) => !tests.every((test) => test(office, now))]
  }
  const bound = /^(.+?) ?(<=|>=|[<>=≤≥]) ?v?([\d.]+) ?%? ?([a-z]*)$/.exec(text)
  if (bound !== null) {
    const test = readBound(bound)
    if (test !== null) return [test]
  }
  const known = words.find(([names]) => names.includes(text))
  if (known !== undefined) return [known[1]]
  const figure = figures.find(({ names }) => names.includes(text))
  if (figure !== undefined) return [(office, now) => figure.value(office, now) > 0]
  return (
    bySpaces(text) ?? [
      ({ name, code, site }) => folded(`${name}\n${site.feeder}\n${site.line}`).includes(text) || code === text,
    ]
  )
}

/** Several words in a row with nothing between them, as people type: "trễ bảo lạc". */
function bySpaces(text: string): Test[] | null {
  const first = words.flatMap(([names]) => names).find((name) => text.startsWith(`${name} `))
  return first === undefined ? null : [...readPart(first), ...readPart(text.slice(first.length + 1))]
}

function readBound([, name = '', sign = '', number = '', unit = '']: RegExpExecArray): Test | null {
  const compare = compares[sign.replace('≤', '<=').replace('≥', '>=')]
  if (compare === undefined) return null
  if (versions.includes(name)) return ({ version }) => version !== '' && compare(compareVersions(version, number))
  const figure = figures.find(({ names }) => names.includes(name))
  const hours = units[unit]
  if (figure === undefined || (unit !== '' && (hours === undefined || figure.hours === undefined))) return null
  const wanted = Number(number) * (hours ?? 1)
  return (office, now) => {
    const value = hours === undefined ? figure.value(office, now) : figure.hours?.(office, now)
    return value !== null && value !== undefined && !Number.isNaN(value) && compare(value - wanted)
  }
}

/** Orders "v1.10.2" after "1.9", as far as the shorter one goes. */
export function compareVersions(a: string, b: string): number {
  const parts = (version: string) =>
    version
      .replace(/^v/, '')
      .replace(/[-+].*$/, '')
      .split('.')
      .map(Number)
  const [left, right] = [parts(a), parts(b)]
  for (const [i, part] of right.entries()) {
    const order = (left[i] ?? 0) - part
    if (order !== 0) return Number.isNaN(order) ? -1 : order
  }
  return 0
}

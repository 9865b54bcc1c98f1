import { describe, expect, it } from 'vitest'
import {
  age,
  inFull,
  officeDay,
  parseDate,
  parseDateTime,
  readDay,
  readMoment,
  showDate,
  showDateTime,
  showMoment,
  showMonth,
  showStoredMoment,
  showStoredSince,
} from './time'

describe('showing', () => {
  it('gives no hour to a day that was stored without one', () => {
    const [day, now] = [Date.parse('2026-11-05T00:00:00+07:00'), Date.parse('2026-11-05T09:00:00+07:00')]
    expect(showStoredSince(day, now)).toBe('5/11')
    expect(showStoredSince(day, Date.parse('2027-02-01T09:00:00+07:00'))).toBe('5/11/2026')
    expect(showStoredSince(day + 1000, now)).toBe('0:00')
    expect(showStoredMoment(day)).toBe('05/11/2026')
    expect(showStoredMoment(now)).toBe('05/11/2026 09:00')
  })

  it('shows moments in office time whatever the browser zone', () => {
    expect(showMoment(Date.UTC(2026, 10, 23, 9, 30))).toBe('23/11/2026 16:30')
    expect(showMoment(Date.UTC(2026, 11, 31, 17, 0))).toBe('01/01/2027 00:00')
    expect(showDateTime('2026-11-23T09:30:00.123Z')).toBe('23/11/2026 16:30')
  })

  it('shows dates without shifting them', () => {
    expect(showDate('2026-11-03')).toBe('03/11/2026')
    expect(showDate('không nhớ ngày')).toBe('không nhớ ngày')
  })

  it('takes the month of the office, not of UTC', () => {
    expect(officeDay(Date.UTC(2026, 9, 31, 18))).toBe('2026-11-01')
    expect(showMonth('2026-11')).toBe('11/2026')
  })
})

describe('reading', () => {
  it.each([
    ['23/11/2026', '2026-11-23'],
    [' 3-1-2026 ', '2026-01-03'],
    ['23.11.2026', '2026-11-23'],
    ['23112026', '2026-11-23'],
    ['29/02/2028', '2028-02-29'],
  ])('reads %s', (typed, iso) => expect(parseDate(typed)).toBe(iso))

  it.each(['29/02/2026', '31/04/2026', '11/23/2026', '2026', '23/11', '23/11/26', '00/01/2026', 'mai', ''])(
    'refuses %s instead of guessing',
    (typed) => expect(parseDate(typed)).toBeNull(),
  )

  it('reads moments in office time', () => {
    expect(parseDateTime('23/11/2026 16:30')).toBe('2026-11-23T09:30:00Z')
    expect(parseDateTime('01/01/2027 6h05')).toBe('2026-12-31T23:05:00Z')
    expect(parseDateTime('23/11/2026')).toBeNull()
    expect(parseDateTime('23/11/2026 24:00')).toBeNull()
  })

  it('reads back what it shows', () => {
    for (const iso of ['2026-11-23T09:30:00Z', '2024-02-29T16:59:00Z', '2026-12-31T17:00:00Z'])
      expect(parseDateTime(showDateTime(iso))).toBe(iso)
  })
})

describe('short forms', () => {
  const now = Date.UTC(2026, 11, 23, 2, 30) // 9:30 at the office
  it.each([
    ['23/12', '23/12/2026', '23/12/2026'],
    ['3-1', '03/01/2027', '03/01/2027'],
    ['mai', '24/12/2026', '24/12/2026'],
    ['Hôm qua', '22/12/2026', '22/12/2026'],
    ['8h', '8h', '23/12/2026 08:00'],
    ['8:30', '8:30', '23/12/2026 08:30'],
    ['mai 14 giờ', 'mai 14 giờ', '24/12/2026 14:00'],
    ['23/12 8h5', '23/12 8h5', '23/12 8h5'],
    ['24/12/2026 16:30', '24/12/2026 16:30', '24/12/2026 16:30'],
    ['31/2', '31/2', '31/2'],
    ['25h', '25h', '25h'],
    ['', '', ''],
    ['không nhớ', 'không nhớ', 'không nhớ'],
  ])('%s', (typed, day, moment) => expect([inFull(typed, false, now), inFull(typed, true, now)]).toEqual([day, moment]))
})

it('tells ages in the largest whole unit', () => {
  const now = Date.UTC(2026, 10, 23)
  expect(age(now + 5000, now)).toEqual({ unit: 'now', count: 0 })
  expect(age(now - 59 * 60_000, now)).toEqual({ unit: 'minutes', count: 59 })
  expect(age(now - 47 * 3_600_000, now)).toEqual({ unit: 'hours', count: 47 })
  expect(age(now - 49 * 3_600_000, now)).toEqual({ unit: 'days', count: 2 })
})

describe('a date field', () => {
  const now = Date.UTC(2026, 11, 23, 2, 30) // 9:30 at the office
  it.each([
    ['24/12 8h', '2026-12-24', '2026-12-24T01:00:00Z', '2026-12-24T01:00:00Z'],
    ['24/12/2026', '2026-12-24', '2026-12-23T17:00:00Z', '2026-12-24T16:59:00Z'],
    ['hôm nay', '2026-12-23', '2026-12-23T02:30:00Z', '2026-12-23T16:59:00Z'],
    ['31/02/2026', null, null, null],
    ['24/12/2026 25:00', null, null, null],
    ['', null, null, null],
  ])('reads "%s" as a day, a moment and a deadline', (typed, ...read) =>
    expect([readDay(typed, now), readMoment(typed, 'moment', now), readMoment(typed, 'deadline', now)]).toEqual(read),
  )
})

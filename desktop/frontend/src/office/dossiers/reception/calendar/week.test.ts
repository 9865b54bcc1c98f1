import { expect, it } from 'vitest'
import { emptySchedule, faultOf, parseTime, toRecords, toSchedule } from './week'

const schedule = (SangTu: string, SangDen: string, ChieuTu = '', ChieuDen = '') => ({
  weekdays: [1],
  SangTu,
  SangDen,
  ChieuTu,
  ChieuDen,
})

it.each([
  ['7:30', '07:30'],
  ['7h30', '07:30'],
  [' 17g ', '17:00'],
  ['730', '07:30'],
  ['1330', '13:30'],
  ['24:00', null],
  ['7:60', null],
  ['7:3', null],
  ['', null],
])('reads the time "%s" as %s', (typed, want) => {
  expect(parseTime(typed)).toBe(want)
})

it.each([
  [schedule('7:30', '11:30', '13:30', '17:00'), null],
  [schedule('', '', '13:30', '17:00'), null],
  [emptySchedule, null],
  [schedule('sáng', '11:30'), 'badTime'],
  [schedule('7:30', '', '13:30', ''), 'incomplete'],
  [schedule('', ''), 'incomplete'],
  [schedule('7:30', '7:30'), 'order'],
  [schedule('7:30', '11:30', '1:30', '5:00'), 'order'],
])('finds in %o the fault %s', (typed, want) => {
  expect(faultOf(typed)).toBe(want)
})

it('puts a single span after noon into the afternoon', () => {
  expect(toSchedule({ weekdays: [1], spans: [{ from: '13:00', to: '16:00' }] })).toEqual(
    schedule('', '', '13:00', '16:00'),
  )
})

it('closes the weekdays that no schedule names', () => {
  const none = { SangTu: null, SangDen: null, ChieuTu: null, ChieuDen: null }
  expect(toRecords([schedule('8h', '11h'), emptySchedule], '2027-01-04')).toEqual([
    { ...none, TuNgay: '2027-01-04', Thu: ['1'], SangTu: '08:00', SangDen: '11:00' },
    { ...none, TuNgay: '2027-01-04', Thu: ['2', '3', '4', '5', '6', '7'] },
  ])
})

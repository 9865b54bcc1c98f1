import { expect, it } from 'vitest'
import { office } from '../../testkit/offices'
import { readSearch } from './search'

const now = Date.UTC(2026, 11, 23, 5)
const days = (n: number) => now - n * 86_400_000
const all = [
  office('Xã Bảo Lạc', { state: 'late', unsent: 12, oldest_ms: days(5), version: 'v1.10.0', last_ms: days(2) }),
  office('Xã Cô Ba', {
    state: 'silent',
    unsent: 3,
    oldest_ms: days(1),
    version: 'v1.1.4',
    last_ms: days(6),
    needs: [{ kind: 'silent', device: '', machine: '', since_ms: now, value: 0, days: null }],
  }),
  office('Phường Thục Phán', { state: 'well', version: 'v1.2.0', full: 91, connected: true }),
  office('Xã Đức Hạnh', { state: 'new', version: '' }),
]

it.each([
  ['', 'Bảo Lạc, Cô Ba, Thục Phán, Đức Hạnh'],
  ['trễ', 'Bảo Lạc'],
  ['Tre', 'Bảo Lạc'],
  ['không trễ', 'Cô Ba, Thục Phán, Đức Hạnh'],
  ['phiên bản<1.2', 'Cô Ba'],
  ['phiên bản >= 1.2', 'Bảo Lạc, Thục Phán'],
  ['chưa gửi>3 ngày', 'Bảo Lạc'],
  ['chưa gửi > 2', 'Bảo Lạc, Cô Ba'],
  ['im > 3 ngày', 'Cô Ba, Đức Hạnh'],
  ['chưa gửi · không im', 'Bảo Lạc'],
  ['đĩa > 90 %', 'Thục Phán'],
  ['cần xử lý', 'Cô Ba'],
  ['duc hanh', 'Đức Hạnh'],
  ['trễ bảo', 'Bảo Lạc'],
  ['late, version>1.2', 'Bảo Lạc'],
  ['phiên bản>1.1 trễ', 'Bảo Lạc'],
  ['chưa gửi>3 ngày phiên bản>1.1', 'Bảo Lạc'],
  ['không mất liên lạc, có lý do', 'Bảo Lạc, Cô Ba, Thục Phán, Đức Hạnh'],
  ['không im, có lý do', 'Bảo Lạc, Cô Ba, Thục Phán, Đức Hạnh'],
  ['im lặng quá', ''],
])('“%s” finds %s', (line, want) => {
  const fits = readSearch(line)
  expect(
    all
      .filter((one) => fits(one, now))
      .map(({ name }) => name.replace(/^(Xã|Phường) /, ''))
      .join(', '),
  ).toBe(want)
})

it('finds as well the offices that the node calls so', () => {
  const isWell = readSearch('bình thường')
  expect(isWell(office('Xã Cô Ba', { state: 'due', well: true }), 0)).toBe(true)
  expect(isWell(office('Xã Cô Ba', { state: 'well', well: false }), 0)).toBe(false)
})

import { expect, it } from 'vitest'
import { nobody, readCard, slipsOf } from './person'

const now = Date.UTC(2026, 11, 23, 2)

it('reads what a scanner types of an identity card, and nothing else', () => {
  expect(readCard('004196000123|080123456|Hoàng Thị Thử|14021996|Nữ|Thôn Nà Mẫu, Bảo Lâm, Cao Bằng|02012022')).toEqual({
    name: 'Hoàng Thị Thử',
    number: '004196000123',
    phone: '',
    address: 'Thôn Nà Mẫu, Bảo Lâm, Cao Bằng',
    born: '14/02/1996',
  })
  expect(readCard('Hoàng Thị Thử')).toBeNull()
  expect(readCard('12|x|y')).toBeNull()
})

it.each([
  [{ number: '12' }, now, ['number']],
  [{ number: '004 196 000 123', phone: '0912 000 771' }, now, []],
  [{ number: '0100109106-001' }, now, []],
  [{ phone: '09120' }, now, ['phone']],
  [{ phone: '(0204) 3888 999' }, now, []],
  [{ phone: '+84 912 000 771' }, now, []],
  [{ born: '24/12/2026' }, now, ['born']],
  [{ born: '1990' }, now, []],
  [{ born: '2027' }, now, ['born']],
  [{ born: '31/02/1990' }, now, ['noDay']],
  [{ number: 'không có', phone: 'Khong co' }, now, []],
  [{}, now + 365 * 86_400_000, ['future']],
  [{}, now - 365 * 86_400_000, ['old']],
  [{}, null, []],
])('points out slips of the finger: %j', (person, received, slips) =>
  expect(slipsOf({ ...nobody, ...person }, received, now)).toEqual(slips),
)

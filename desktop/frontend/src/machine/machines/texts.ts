import { defineTexts } from '../../base/i18n/catalogue'
import { machinesFirstTexts } from './texts.first'

export const machinesTexts = defineTexts({
  kpi: { lastHeard: 'Liên lạc lần cuối', neverHeard: 'chưa liên lạc lần nào', self: 'chính máy này' },
  attendance: { unheard: 'Vắng tin lâu hơn thường lệ', notInUse: 'Không dùng' },
  care: {
    firstDigit: 'Đầu số',
    digit: 'Đầu số của {{name}}',
    noDigit: 'Không có',
    digitHow: 'Số hồ sơ của mỗi máy bắt đầu bằng đầu số của máy đó. Máy không có đầu số dùng mã tạm.',
    lost: 'Đã cắt {{at}}',
    lostWhy: 'Đã cắt {{at}}: {{reason}}',
  },
  block: { was: 'Đã chặn {{at}}', wasWhy: 'Đã chặn {{at}}: {{reason}}' },
}).including(machinesFirstTexts)

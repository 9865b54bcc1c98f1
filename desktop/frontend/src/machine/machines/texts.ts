import { defineTexts } from '../../base/i18n/catalogue'
import { machinesFirstTexts } from './texts.first'

export const machinesTexts = defineTexts({
  kpi: { lastHeard: 'Liên lạc lần cuối', neverHeard: 'chưa liên lạc lần nào', self: 'chính máy này' },
  attendance: { unheard: 'Vắng tin lâu hơn thường lệ', notInUse: 'Không dùng' },
  care: {
    firstDigit: 'Đầu số',
    contact: 'Kết nối',
    digit: 'Đầu số của {{name}}',
    digitIs: 'Số hồ sơ bắt đầu bằng {{digit}}',
    noDigit: 'Không tiếp nhận hồ sơ',
    digitHow:
      'Mỗi máy tiếp nhận hồ sơ có một đầu số riêng, nên vẫn cấp số được khi mất mạng. Máy chưa có đầu số thì dùng mã tạm. Máy vừa khôi phục tự lấy đầu số mới khi đồng bộ.',
    lost: 'Đã cắt {{at}}',
    lostWhy: 'Đã cắt {{at}}: {{reason}}',
  },
  block: { was: 'Đã chặn {{at}}', wasWhy: 'Đã chặn {{at}}: {{reason}}' },
}).including(machinesFirstTexts)

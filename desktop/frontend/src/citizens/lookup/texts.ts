import { defineTexts } from '../../base/i18n/catalogue'
import { lookupFirstTexts } from './texts.first'

export const lookupTexts = defineTexts({
  publicSide: {
    failed: 'Đã bật, nhưng chưa mở được cổng',
    promised: 'Các xã vẫn in địa chỉ bên dưới lên phiếu hẹn.',
    field: 'Địa chỉ in trên phiếu hẹn',
    fieldHint: 'Nên ngắn, và hãy mở thử bằng điện thoại trước khi gửi. Để trống thì phiếu không in mã tra cứu.',
    keepOld: 'Các phiếu đã phát vẫn ghi {{address}}. Hãy giữ địa chỉ đó hoạt động tới khi trả xong các hồ sơ ấy.',
    open: 'Mở trang tra cứu',
    learned: '{{learned}}/{{all}} xã đã nhận địa chỉ này để in lên phiếu',
    ended: '{{learned}}/{{all}} xã đã ngừng in mã tra cứu',
    behind: 'Các xã còn lại sẽ nhận ở lần đồng bộ tới, hoặc qua USB.',
    older: 'Nếu lâu không xác nhận, xã cần cập nhật chương trình.',
    communes: 'Các xã và địa chỉ tra cứu',
    states: { queued: 'Chưa nhận', arrived: 'Đã nhận, chưa xác nhận', answered: 'Đã áp dụng' },
  },
}).including(lookupFirstTexts)

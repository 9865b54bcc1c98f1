import { defineTexts } from '../../../base/i18n/catalogue'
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
    phones: {
      name: 'Phiếu từ điện thoại của thôn',
      on: 'Đang nhận',
      off: 'Không nhận',
      noAddress: 'Chưa có địa chỉ ở trên, nên các xã chưa in được mã QR cho thôn.',
      keepOld:
        'Điện thoại của các thôn cũng chỉ gửi phiếu tới địa chỉ cũ. Hãy giữ nó tới khi các thôn gửi hết phiếu và quét mã mới.',
      turnOn: 'Bắt đầu nhận',
      turnOnHint:
        'Xã in mã QR cho trưởng thôn. Phiếu và ảnh của thôn, có cả họ tên người dân, sẽ đi qua trang công khai và được lưu ở máy chủ của tỉnh.',
      turnOff: 'Ngừng nhận',
      turnOffHint:
        'Các thôn sẽ không gửi được phiếu, kể cả báo nguy hiểm. Phiếu chưa gửi vẫn nằm trên điện thoại tới khi tỉnh nhận lại.',
    },
    states: { queued: 'Chưa nhận', arrived: 'Đã nhận, chưa xác nhận', answered: 'Đã áp dụng' },
  },
}).including(lookupFirstTexts)

import { defineTexts } from '../../../base/i18n/catalogue'
import { uplinkFirstTexts } from './texts.first'

export const uplinkTexts = defineTexts({
  centre: {
    figures: 'Số liệu: tự gửi',
    figuresHow: 'Tổng của cả tỉnh theo ngày, tính cả hồ sơ hạn chế người xem. Không có tên người, xã, thôn hay cán bộ.',
    figuresAt: 'Số liệu tới {{at}}.',
    arrived: 'Trung ương đã nhận tất cả.',
    sending: 'Đang gửi.',
    noLine: 'Chưa kết nối được với trung ương; máy tự gửi khi có mạng.',
    counts: '{{n}} chỉ tiêu được gửi',
    waiting: 'Hồ sơ: chỉ gửi khi bạn đồng ý',
    fields: 'Những trường được gửi',
    waitingHow:
      'Chỉ những trường dưới đây, và không bao giờ của hồ sơ hạn chế người xem. Hồ sơ bị xóa hoặc bị hạn chế về sau thì tự được rút khỏi danh sách ở trung ương, kèm lệnh xóa nội dung khỏi lịch sử ở đó. Trung ương không báo lại việc đã xóa.',
    standing: 'Đã gửi {{sent}} mục lên trung ương, còn {{waiting}} mục chưa gửi.',
    all: 'Chọn cả {{n}} dòng',
    send: 'Gửi {{n}} hồ sơ',
    sendChosen: 'Gửi hồ sơ đã chọn',
    again: 'đã gửi trước đây, nay có thay đổi',
    sent: 'Đã cho gửi {{n}} hồ sơ.',
    stayed: '{{n}} hồ sơ vừa thay đổi nên chưa gửi; hãy xem lại.',
  },
}).including(uplinkFirstTexts)

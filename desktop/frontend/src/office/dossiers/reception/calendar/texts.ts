import { defineTexts } from '../../../../base/i18n/catalogue'
import { calendarFirstTexts } from './texts.first'

export const calendarTexts = defineTexts({
  hours: {
    coming: 'Từ ngày {{day}}',
    change: 'Đổi giờ làm việc',
    days: 'Ngày làm việc',
    SangTu: 'Sáng từ',
    SangDen: 'Sáng đến',
    ChieuTu: 'Chiều từ',
    ChieuDen: 'Chiều đến',
    more: 'Thêm giờ riêng cho một số ngày',
    since: 'Áp dụng từ ngày',
    sinceHint: 'Hồ sơ đã tiếp nhận vẫn giữ ngày hẹn cũ.',
    remove: 'Xóa giờ làm việc từ ngày {{day}}',
    noDays: 'Hãy chọn ít nhất một ngày làm việc.',
    badTime: 'Hãy viết giờ theo dạng 7:30.',
    incomplete: 'Mỗi buổi cần đủ giờ bắt đầu và giờ kết thúc.',
    order: 'Giờ sau phải muộn hơn giờ trước. Giờ chiều viết theo dạng 13:30.',
  },
  care: {
    setBy: 'Theo lịch',
    country: 'cả nước',
    derived: 'tạm tính theo quy định',
    noDays: 'Năm này chưa có ngày nghỉ nào.',
    own: 'của cơ quan',
    unknownYear: 'Lịch nghỉ năm này mới là dự kiến. Ngày hẹn chỉ là tạm tính cho đến khi tỉnh xác nhận.',
  },
  rules: { ofProvince: 'của tỉnh' },
}).including(calendarFirstTexts)

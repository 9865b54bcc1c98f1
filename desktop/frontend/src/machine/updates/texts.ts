import { defineTexts } from '../../base/i18n/catalogue'
import { updatesFirstTexts } from './texts.first'

export const updatesTexts = defineTexts({
  care: { at: 'Lúc' },
  update: {
    running: 'Máy này đang chạy bản {{version}}.',
    former: 'Bản trước ({{version}}) vẫn được giữ để dùng lại khi cần.',
    none: 'Chưa có bản cập nhật nào tới máy này.',
    offered: 'Bản mới nhất: {{version}}',
    withdrawn: 'Tỉnh đã thu hồi bản {{version}}',
    self: 'máy này',
    fetched: '{{have}} trên {{all}}',
    now: 'Cập nhật ngay',
    nowHow:
      'Chương trình dừng vài giây, rồi mọi người ở máy này đăng nhập lại. Nếu bản mới không chạy được, máy sẽ dùng lại bản cũ.',
    asked: 'Máy đang cập nhật. Khi có yêu cầu, hãy đăng nhập lại.',
    how: 'Mỗi máy tự cập nhật ngoài giờ làm việc, kể cả giờ nghỉ trưa.',
    listed: 'Danh sách chỉ có những máy đã báo kết quả.',
  },
}).including(updatesFirstTexts)

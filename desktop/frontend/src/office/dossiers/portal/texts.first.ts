import { defineTexts } from '../../../base/i18n/catalogue'

export const portalFirstTexts = defineTexts({
  portal: {
    title: 'Chờ nhập Cổng',
    open: 'Chép từng ô lên Cổng',
    next: 'Chép tiếp: {{field}}',
    how: 'Bấm Enter để chép, rồi dán (Ctrl+V) vào ô đó trên Cổng.',
    copied: 'Đã chép {{field}}.',
    allCopied: 'Đã chép hết. Nộp trên Cổng xong, dán mã hồ sơ vào ô dưới.',
    cannotCopy: 'Trình duyệt không cho sao chép. Hãy bôi đen nội dung ở dưới rồi bấm Ctrl+C.',
    fields: 'Các ô, theo thứ tự trên Cổng',
    byMenu: '{{field}} (chọn trên Cổng)',
    ticked: 'đã chép',
    code: 'Mã hồ sơ do {{system}} cấp',
    codeHint: 'Dán mã vào đây để lưu và chuyển sang hồ sơ tiếp theo.',
    hasCode: 'Hồ sơ này đã có mã {{code}}.',
    openOwner: 'Mở hồ sơ đang có mã này: {{name}}',
    save: 'Lưu mã',
    closed: 'Đã nhập Cổng: {{name}}',
    list: 'Nhập danh sách từ Cổng',
  },
  settings: {
    portal: 'Cổng dịch vụ công',
    portalHint: 'Thứ tự chép các ô lên Cổng.',
  },
})

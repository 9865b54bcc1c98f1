import { defineTexts } from '../../base/i18n/catalogue'

export const blocklistTexts = defineTexts({
  block: {
    effect:
      'Máy chính từ chối máy này ngay: qua mạng, qua USB, khi mở trang và khi cấp mã đăng nhập. Các máy khác của văn phòng cũng từ chối sau lần đồng bộ tới. Khi văn phòng kết nối với tỉnh, tỉnh tự cắt máy này khỏi hệ thống.',
    limits:
      'Chặn không xóa dữ liệu đang nằm trên máy bị mất. Hãy đồng bộ các máy khác ngay, và đổi mật khẩu của những người từng đăng nhập ở máy đó.',
    submit: 'Chặn máy này',
  },
})

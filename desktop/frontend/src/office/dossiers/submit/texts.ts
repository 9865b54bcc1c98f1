import { defineTexts } from '../../../base/i18n/catalogue'
import { submitFirstTexts } from './texts.first'

export const submitTexts = defineTexts({
  submit: {
    atProvince: 'Quản trị tỉnh bật liên thông ở máy chủ tỉnh. Khi đã bật, trang của hồ sơ có nút “Gửi liên thông”.',
    none: 'Không gửi',
    form: {
      adapter: 'Kiểu kết nối',
      sign_in: 'Địa chỉ đăng nhập',
      address: 'Địa chỉ dịch vụ',
      user: 'Tài khoản',
      password: 'Mật khẩu',
      unit: 'Mã đơn vị',
      wait_s: 'Thời gian chờ (giây)',
    },
    waitHint:
      'Nếu Cổng không trả lời, hồ sơ chỉ được gửi lại khi đã hết thời gian chờ mà Cổng vẫn báo chưa có. Hãy đặt dài hơn thời gian Cổng phản hồi chậm nhất.',
    answered: 'Cổng trả lời lúc {{at}}.',
    trouble: 'Máy chủ này gặp trục trặc với Cổng lúc {{at}}',
    dossiers: 'Hồ sơ của các xã',
    waiting: '{{n}} chưa xong',
    assumptions: 'Xem {{n}} giả định kỹ thuật',
    looked: 'đã tìm {{dated}}',
    column: {
      office: 'Xã',
      code: 'Mã gửi đi',
      state: 'Tình trạng',
      at: 'Gửi lúc',
      assumes: 'Giả định của kiểu kết nối này',
      source: 'Nguồn',
      dated: 'Thời điểm',
    },
  },
}).including(submitFirstTexts)

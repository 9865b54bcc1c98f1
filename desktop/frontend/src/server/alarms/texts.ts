import { defineTexts } from '../../base/i18n/catalogue'
import { alarmsFirstTexts } from './texts.first'

export const alarmsTexts = defineTexts({
  alarms: {
    channels: { mail: 'Báo qua thư điện tử', webhook: 'Báo qua webhook' },
    server: 'Máy chủ thư điện tử (SMTP)',
    serverHint: 'tên:cổng',
    from: 'Địa chỉ gửi',
    to: 'Địa chỉ nhận',
    toHint: 'cách nhau bằng dấu phẩy',
    security: 'Mã hóa',
    plain: 'Không mã hóa',
    user: 'Tài khoản thư',
    password: 'Mật khẩu thư',
    kept: 'để trống: giữ mật khẩu cũ',
    webhook: 'Địa chỉ webhook',
    test: 'Lưu và gửi thử',
    by: { mail: 'Máy chủ thư', webhook: 'Webhook' },
    sent: '{{by}} đã nhận lúc {{at}}.',
    failed: '{{by}} không nhận lúc {{at}}. Cảnh báo còn mở sẽ được gửi lại.',
    metricsOff: 'Số liệu ở /metrics đang tắt. Tạo mã truy cập để Prometheus đọc được.',
    metricsOn: 'Ai có mã truy cập thì đọc được số liệu ở /metrics.',
    token: 'Mã truy cập (Bearer), chỉ hiện một lần',
    open: 'Tạo mã truy cập',
    renew: 'Thay bằng mã mới',
    close: 'Tắt',
  },
}).including(alarmsFirstTexts)

import { defineTexts } from '../../../base/i18n/catalogue'
import { tokensFirstTexts } from './texts.first'

export const tokensTexts = defineTexts({
  programs: {
    add: 'Cấp mã truy cập',
    none: 'Máy này chưa cấp mã truy cập nào.',
    name: 'Tên phần mềm',
    nameHint: 'Chữ thường không dấu, ví dụ tong-dai. Lịch sử của hồ sơ sẽ ghi tên này.',
    rights: 'Quyền',
    right: { read: 'Đọc', write: 'Ghi', figures: 'Xem số liệu' },
    collections: 'Các sổ',
    collectionsHint: 'Phần mềm khác không bao giờ đọc được hồ sơ hạn chế người xem.',
    made: 'Ngày cấp',
    until: 'Dùng đến hết ngày',
    untilHint: 'Để trống thì không hết hạn. Mã cũng hết hiệu lực khi người cấp thôi làm việc.',
    untilWrong: 'Hãy nhập một ngày, ví dụ 31/12/2027.',
    expires: 'Hết hạn',
    secret: 'Mã của {{name}}',
    secretHint:
      'Hãy sao chép ngay và giữ như mật khẩu, vì mã chỉ hiện một lần. Mã chỉ dùng được ở máy này; ở tỉnh thì dùng được ở mọi máy chủ.',
    revoke: 'Thu hồi',
    revokeOf: 'Thu hồi mã của {{name}}',
    revokeHint: 'Phần mềm sẽ không truy cập được nữa. Dữ liệu đã lưu vẫn còn.',
    revoked: 'Đã thu hồi {{at}}',
    find: 'Tìm địa chỉ',
    nothing: 'Không có địa chỉ nào như vậy.',
    all: 'Hiện cả địa chỉ dành riêng cho trang này',
    how: 'Phần mềm gửi kèm mã truy cập trong mỗi yêu cầu. Tài liệu dưới đây bằng tiếng Anh.',
    parameters: 'Tham số',
    body: 'Gửi',
    answer: 'Trả lời',
    required: 'bắt buộc',
  },
}).including(tokensFirstTexts)

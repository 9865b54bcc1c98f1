import { defineTexts } from '../../../base/i18n/catalogue'

export const officersFirstTexts = defineTexts({
  settings: {
    officers: 'Cán bộ',
    officersHint: 'Danh sách cán bộ, vai trò, và mã đăng nhập khi quên mật khẩu.',
    keywords: { officers: 'tài khoản, phân quyền, người dùng' },
  },
  officerReview: {
    alert: 'Có thay đổi về cán bộ đang chờ bạn quyết định.',
    own: 'Một thay đổi về tài khoản của bạn đang chờ xem lại, nên quyền của bạn tạm bị hạn chế. Hãy báo người quản trị.',
    open: 'Xem lại thay đổi',
    question: 'Giữ phương án nào?',
  },
  collision: {
    alert: 'Tên đăng nhập bị trùng: {{names}}. Cần xác nhận đó là một người hay nhiều người.',
    own: 'Tên đăng nhập của bạn bị trùng nên quyền của bạn tạm bị hạn chế. Hãy báo người quản trị.',
    ownRetired: 'Tài khoản này đã được tách. Hãy xin người quản trị mã hoặc phiếu để vào tài khoản mới của bạn.',
    settle: 'Xử lý trùng tên',
    cause: 'Khi chưa đồng bộ với nhau, các máy đã cấp cùng tên đăng nhập “{{id}}” cho:',
    question: 'Đây là một người hay nhiều người?',
    several: 'Những người khác nhau',
    severalHint:
      'Mỗi người có tên đăng nhập mới, và đăng nhập bằng tên đó hoặc họ tên có đủ dấu. Mật khẩu, mã truy cập và bản nháp cũ không dùng được nữa.',
    one: 'Cùng một người',
    oneHint: 'Mọi mật khẩu đã đặt đều mở được tài khoản: {{first}}. Sau đó bạn có thể sửa lại.',
    self: 'Bạn là ai trong số này?',
    selfHint: 'Bạn sẽ vào ngay tài khoản mới. Hãy đặt mật khẩu, rồi xem tên đăng nhập mới ở trang Cán bộ.',
    next: 'Đã tách. Hãy cấp mã hoặc phiếu cho từng người, bàn giao việc của tài khoản cũ, rồi đồng bộ các máy.',
  },
  officers: { left: 'Thôi làm từ {{day}}' },
})

import { defineTexts } from '../../../base/i18n/catalogue'

export const accessLogFirstTexts = defineTexts({
  settings: {
    access: 'Nhật ký truy cập',
    accessHint: 'Ai đã đăng nhập, mở hồ sơ, tìm, xuất dữ liệu hay bị từ chối trên máy này.',
  },
  access: {
    at: 'Lúc',
    who: 'Ai',
    what: 'Việc',
    unknown: 'Không rõ ai',
    times: '{{n}} lần',
    none: 'Không có lượt truy cập nào.',
    readers: 'Ai đã mở trên máy này',
    menuHint: 'Ai đã xem, xuất gì',
  },
})

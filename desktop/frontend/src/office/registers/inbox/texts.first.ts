import { defineTexts } from '../../../base/i18n/catalogue'

export const inboxFirstTexts = defineTexts({
  inbox: {
    resend: 'Sửa và gửi lại',
    restore: 'Khôi phục',
    keepDeleted: 'Vẫn xóa',
    readOnly: 'Việc này chờ xã quyết định.',
  },
})

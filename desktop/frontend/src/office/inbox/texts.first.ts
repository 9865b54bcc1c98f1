import { defineTexts } from '../../base/i18n/catalogue'

export const inboxFirstTexts = defineTexts({
  inbox: {
    resend: 'Sửa và gửi lại',
    restore: 'Khôi phục',
    keepDeleted: 'Vẫn xóa',
    readOnly: 'Những việc này được giải quyết tại cơ quan xã, không ở trang này.',
  },
})

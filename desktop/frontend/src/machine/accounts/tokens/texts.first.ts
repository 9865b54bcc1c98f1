import { defineTexts } from '../../../base/i18n/catalogue'

export const tokensFirstTexts = defineTexts({
  settings: {
    tokens: 'Phần mềm khác',
    tokensHint: 'Mã truy cập để phần mềm khác dùng dữ liệu của máy này.',
    api: 'Giao diện lập trình (API)',
    apiHint: 'Tài liệu cho người viết phần mềm, xem được cả khi mất mạng.',
  },
})

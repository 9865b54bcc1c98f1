import { defineTexts } from '../../base/i18n/catalogue'

export const addressesFirstTexts = defineTexts({
  settings: {
    addresses: 'Địa chỉ máy chủ',
    addressesHint:
      'Địa chỉ để kết nối tới máy chủ này. Khi chuyển máy chủ, hãy thông báo địa chỉ mới trước khi tắt địa chỉ cũ.',
  },
})

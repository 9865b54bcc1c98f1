import { defineTexts } from '../../base/i18n/catalogue'

export const updatesFirstTexts = defineTexts({
  settings: {
    update: 'Cập nhật',
    updateHint: 'Phiên bản đang dùng và bản mới do tỉnh gửi.',
    state: { ready: 'Đã có bản {{version}}' },
  },
})

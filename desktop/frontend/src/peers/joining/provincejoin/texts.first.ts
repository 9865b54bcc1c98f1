import { defineTexts } from '../../../base/i18n/catalogue'

export const provinceJoinFirstTexts = defineTexts({
  line: { connected: 'đang kết nối', lastContact: 'liên lạc lần cuối {{at}}' },
  settings: { province: 'Kết nối với tỉnh', provinceHint: 'Kết nối với máy chủ của tỉnh bằng mã trên thư mời.' },
})

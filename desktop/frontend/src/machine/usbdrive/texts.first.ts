import { defineTexts } from '../../base/i18n/catalogue'

export const usbDriveFirstTexts = defineTexts({
  other: { stick: 'Mang bằng USB', stickHint: 'Gửi và nhận dữ liệu khi không có mạng' },
})

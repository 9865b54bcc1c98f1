import { defineTexts } from '../../../base/i18n/catalogue'

export const uplinkFirstTexts = defineTexts({
  settings: {
    centre: 'Trung ương',
    centreHint: 'Kết nối tỉnh với trung ương, và xem dữ liệu gửi lên.',
  },
  centre: { records: 'Hồ sơ tỉnh gửi' },
})

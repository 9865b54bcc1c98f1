import { defineTexts } from '../../../base/i18n/catalogue'

export const scheduleFirstTexts = defineTexts({
  schedule: { title: 'Lịch tuần', hint: 'Xếp lịch, in và gửi Zalo', clash: 'trùng giờ' },
})

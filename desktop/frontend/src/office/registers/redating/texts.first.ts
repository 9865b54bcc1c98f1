import { defineTexts } from '../../../base/i18n/catalogue'

export const redatingFirstTexts = defineTexts({
  redating: { title: 'Ngày cần xem lại', alert: 'Có việc được ghi lúc đồng hồ của một máy sai hoặc chưa chắc đúng.' },
})

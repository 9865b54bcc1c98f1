import { defineTexts } from '../../../base/i18n/catalogue'

export const hamletFormsFirstTexts = defineTexts({
  hamletForms: { title: 'Thôn gửi về', waiting: '{{n}} phiếu chờ xem' },
})

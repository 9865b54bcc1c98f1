import { defineTexts } from '../../base/i18n/catalogue'

export const allowanceFirstTexts = defineTexts({
  allowance: { roundTrip: 'Để nhận tệp bằng USB: ghi USB ở xã trước, mang lên tỉnh để nhận và ghi, rồi mang về xã.' },
})

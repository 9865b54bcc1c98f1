import { defineTexts } from '../../base/i18n/catalogue'

export const alarmsFirstTexts = defineTexts({
  settings: {
    alarms: 'Cảnh báo',
    alarmsHint: 'Việc cần xử lý được báo qua thư điện tử hoặc webhook, mỗi việc một lần.',
  },
})

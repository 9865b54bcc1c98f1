import { defineTexts } from '../../base/i18n/catalogue'

export const overviewFirstTexts = defineTexts({
  app: { kpi: 'Tổng quan' },
  other: { overviewHint: 'Số liệu và chỉ tiêu' },
})

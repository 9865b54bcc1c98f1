import { defineTexts } from '../../base/i18n/catalogue'

export const overviewFirstTexts = defineTexts({
  app: { kpi: 'Tổng quan' },
  other: { morningHint: 'Tình hình đầu ngày cho lãnh đạo', overviewHint: 'Số liệu và chỉ tiêu' },
  figures: { morning: 'Sáng nay' },
})

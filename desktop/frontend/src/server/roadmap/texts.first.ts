import { defineTexts } from '../../base/i18n/catalogue'

export const roadmapFirstTexts = defineTexts({
  roadmap: { title: 'Lộ trình', menuHint: 'Xã đang ở bước nào, còn thiếu gì' },
})

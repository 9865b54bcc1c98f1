import { defineTexts } from '../../base/i18n/catalogue'

export const lawFirstTexts = defineTexts({
  law: {
    title: 'Tra cứu quy định',
    hint: 'Hỏi bằng lời, đọc nguyên văn',
  },
})

import { defineTexts } from '../../base/i18n/catalogue'

export const directivesFirstTexts = defineTexts({
  other: { directivesHint: 'Các chỉ đạo và kết quả thực hiện' },
  directives: { title: 'Chỉ đạo' },
})

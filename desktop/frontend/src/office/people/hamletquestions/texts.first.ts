import { defineTexts } from '../../../base/i18n/catalogue'

export const hamletQuestionsFirstTexts = defineTexts({
  hamletQuestions: { title: 'Hỏi các thôn', count: '{{answered}} trên {{hamlets}} thôn', differs: 'Trả lời khác nhau' },
})

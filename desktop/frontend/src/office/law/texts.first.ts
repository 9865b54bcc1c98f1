import { defineTexts } from '../../base/i18n/catalogue'

export const lawFirstTexts = defineTexts({
  law: {
    title: 'Tra cứu quy định',
    hint: 'Hỏi bằng lời, đọc nguyên văn',
    related: 'Điều liên quan',
    clauseOf: 'khoản {{clause}} trong {{n}} khoản',
    inForce: 'có hiệu lực từ {{day}}',
    future: 'Chưa có hiệu lực',
    amended: 'Văn bản có sửa đổi:',
    replaced: 'Đã bị thay thế:',
    replacedLater: 'Sẽ bị thay thế:',
    later: '{{name}} (từ {{day}})',
    district: 'Nêu cấp huyện: kiểm tra thẩm quyền',
  },
})

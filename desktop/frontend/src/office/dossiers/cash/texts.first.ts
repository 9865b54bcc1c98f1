import { defineTexts } from '../../../base/i18n/catalogue'

export const cashFirstTexts = defineTexts({
  refund: {
    give: 'Hoàn tiền',
    retake: 'Thu lại',
    more: 'Thu thêm',
    cancel: 'Hủy khoản ghi nhầm',
    today: 'Khoản này được ghi vào tiền hôm nay của bạn. Tiền của những ngày trước giữ nguyên.',
    cancelLead: 'Chỉ hủy khi thực tế không có khoản {{amount}} này. Tiền ngày {{day}} sẽ có thêm một dòng đính chính.',
    badAmount: 'Hãy ghi số tiền lớn hơn 0 và không quá {{amount}}.',
    kind: { payment: 'Thu phí', refund: 'Hoàn tiền', correction: 'Đính chính' },
    savedBy: '{{who}} ghi lúc {{at}}',
    removed: 'mục này đã bị xóa',
  },
  cash: { title: 'Tiền thu trong ngày', short: 'Tiền thu' },
})

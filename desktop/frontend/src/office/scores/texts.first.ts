import { defineTexts } from '../../base/i18n/catalogue'

export const scoresFirstTexts = defineTexts({
  scores: {
    title: 'Kết quả công việc',
    menuHint: 'Phiếu chấm điểm theo Nghị định 335',
    waiting: '{{n}} phiếu chấm điểm chờ bạn xác nhận ({{period}})',
    toSheet: 'Mở phiếu chấm điểm',
    period: 'Kỳ',
    month: 'Tháng {{month}}',
    year: 'Cả năm {{year}}',
    withHeads: '{{n}} phiếu chấm điểm đang chờ trưởng bộ phận ({{period}})',
    changedIn: 'Cấp trên đã điều chỉnh phiếu chấm điểm của bạn ({{period}})',
    maybeChanged: 'Phiếu chấm điểm của bạn đã được xác nhận hoặc mở lại ({{period}})',
  },
})

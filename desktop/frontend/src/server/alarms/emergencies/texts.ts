import { defineTexts } from '../../../base/i18n/catalogue'

export const emergenciesTexts = defineTexts({
  hamletDanger: {
    line: '{{place}} báo: {{summary}}.',
    several: 'Còn {{n}} thôn khác báo tin khẩn.',
    unconfirmed: 'Xã chưa xác nhận.',
    unreported: 'Chưa có trong báo cáo thiên tai.',
    details: 'Xem từng thôn',
    forms: 'Xem phiếu',
    report: 'Báo cáo ngay',
    unknown: 'Chưa kiểm tra được tin khẩn từ các thôn.',
  },
  reports: {
    storm: {
      sum: 'Tổng cộng: {{summary}}.',
      messages: '{{n}} tin khẩn về thiên tai.',
      centre: { acknowledge: 'Xác nhận và báo trung ương', running: 'Thiên tai chưa kết thúc: {{summary}}.' },
    },
    emergency: {
      title: '{{name}} báo thiên tai: {{summary}}.',
      help: 'Đề nghị hỗ trợ: {{text}}',
      open: 'Xem và xác nhận',
      acknowledge: 'Xác nhận đã nhận tin',
      byOthers: 'Chưa ai xác nhận. Hãy báo ngay cho quản trị tỉnh.',
      unknown: 'Chưa kiểm tra được tin khẩn về thiên tai. Hãy xem mục Báo cáo.',
      call: 'Nếu gấp, hãy gọi điện.',
    },
  },
})

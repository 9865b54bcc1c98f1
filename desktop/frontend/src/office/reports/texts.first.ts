import { defineTexts } from '../../base/i18n/catalogue'

export const reportsFirstTexts = defineTexts({
  other: { reportsHint: 'Báo cáo xã gửi tỉnh' },
  relief: {
    outdated: 'Báo cáo đang ghi số khác danh sách này. Hãy mở báo cáo, lấy số mới rồi gửi.',
    unreported: 'Danh sách hộ có người chết hoặc mất tích chưa được báo cáo. Hãy cập nhật báo cáo ngay.',
    firstDue: 'báo cáo lần đầu, {{when}}.',
    nextDue: 'lần cập nhật tới, {{when}}.',
    keepHint: 'Xã chưa tham gia tỉnh nên báo cáo không tự gửi đi. Hãy in hoặc xuất Excel; nếu gấp, hãy gọi điện.',
  },
  reports: {
    storm: {
      centre: {
        title: 'Báo nhanh trung ương',
        hint: 'Trung ương chỉ nhận tổng số người chết, mất tích, bị thương của đợt này, tự cập nhật đến khi tỉnh ngừng báo.',
        tell: 'Báo trung ương',
        stop: 'Ngừng báo',
        on: 'Đang báo: {{summary}}.',
        queued: 'Đã duyệt, đang chờ gửi.',
        off: 'Đã ngừng. Số báo lần cuối: {{summary}}.',
        seen: 'Trung ương đã xác nhận.',
        unseen: 'Chưa thấy trung ương xác nhận. Nếu gấp, hãy gọi điện.',
        stale: 'Số có thể đã cũ: {{names}}.',
      },
    },
    title: 'Báo cáo',
    fillThis: 'Điền biểu này',
    due: 'hạn {{at}}',
    overdue: 'quá hạn từ {{at}}',
    sentAt: 'gửi lúc {{at}}',
    tooLarge: 'Tệp lớn quá 512 KB. Hãy xóa ảnh và các trang không dùng.',
    emergency: {
      waiting: 'Chưa thấy tỉnh xác nhận tin khẩn mới nhất.',
      acknowledged: 'Tỉnh xác nhận đã xem tin khẩn xã gửi: {{by}}, lúc {{at}}.',
    },
    disaster: 'Báo cáo thiên tai',
  },
})

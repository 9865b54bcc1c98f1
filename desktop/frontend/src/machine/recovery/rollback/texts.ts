import { defineTexts } from '../../../base/i18n/catalogue'

export const rollbackTexts = defineTexts({
  rollback: {
    checks: 'Việc cần kiểm tra',
    open: 'Mở',
    close: 'Đóng thông báo…',
    closeTitle: 'Đóng thông báo',
    closeHow: 'Chỉ đóng khi đã kiểm tra xong. Mã truy cập cũ sẽ bị thu hồi hẳn.',
    closeIncomplete:
      'Vẫn còn nơi chưa liên lạc lại. Sau khi đóng, số liệu và báo cáo không còn được đánh dấu là có thể thiếu.',
    checked: 'Đã kiểm tra xong',
    onlyMoved: 'Chỉ chuyển sang ổ khác, không mất gì',
    incomplete: 'Có thể còn thiếu: máy vừa trở lại bản dữ liệu cũ.',
  },
})

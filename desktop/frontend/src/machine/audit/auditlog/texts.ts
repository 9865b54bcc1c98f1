import { defineTexts } from '../../../base/i18n/catalogue'

export const auditLogTexts = defineTexts({
  sheets: { why: 'Lý do', where: 'Tại máy' },
  settings: {
    acts: 'Nhật ký quản trị',
    actsHint: 'Ai đã mời, chứng nhận, cắt máy, cấp mã, sao lưu hay xuất dữ liệu. Không ai sửa được.',
  },
  acts: {
    find: 'Tìm trong nhật ký',
    none: 'Chưa có việc nào.',
    nothing: 'Không có việc nào như vậy.',
    at: 'Lúc',
    act: 'Việc',
    about: 'Chi tiết đã ghi',
    by: 'Người thực hiện',
    program: 'chương trình tự ghi',
    more: 'Trang này có {{n}} việc mới nhất trong số {{total}}. Người phụ trách máy xem được tất cả bằng lệnh vungxa audit.',
    verify: 'Người phụ trách máy có thể kiểm tra nhật ký còn nguyên vẹn bằng lệnh vungxa audit.',
    console: 'dòng lệnh ({{user}})',
  },
})

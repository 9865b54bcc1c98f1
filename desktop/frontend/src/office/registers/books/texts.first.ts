import { defineTexts } from '../../../base/i18n/catalogue'

export const booksFirstTexts = defineTexts({
  books: {
    title: 'Sổ theo năm',
    yearEnd: 'Khóa sổ cuối năm',
    yearEndHint: 'Các sổ của năm vừa qua',
    closed: 'Sổ năm {{year}} đã khóa',
    locked: 'Muốn thay đổi mục này, lãnh đạo cần mở khóa và ghi lý do.',
    goesOn: 'Việc này vẫn giải quyết tiếp được. Muốn xóa, hay sửa số, ngày vào sổ, tên hoặc nội dung, cần mở khóa.',
    unlockHint: 'Mục này sẽ sửa, xóa hoặc khôi phục được, cho đến khi lãnh đạo khóa lại.',
    reopenHint:
      'Cả sổ sẽ ghi thêm và sửa được, cho đến khi khóa lại. Nếu chỉ sửa một mục, hãy mở khóa ở trang của mục đó.',
    confirmsToo: 'Các thay đổi đang chờ cũng được xác nhận.',
    reason: 'Lý do',
    reasonHint: 'Lý do được lưu mãi và in cùng sổ. Đừng ghi tên hay thông tin của công dân.',
    action: { reopen: 'Mở lại sổ', unlock: 'Mở khóa mục' },
  },
})

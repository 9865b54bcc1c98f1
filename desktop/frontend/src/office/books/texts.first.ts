import { defineTexts } from '../../base/i18n/catalogue'

export const booksFirstTexts = defineTexts({
  books: {
    title: 'Sổ theo năm',
    closeYear: 'Khóa sổ năm {{year}}',
    closeHint: 'Sổ năm {{year}} có {{n}} mục. Sau khi khóa, muốn thêm, sửa hay xóa phải có lý do của lãnh đạo.',
    unfinished: '{{n}} mục chưa xong vẫn được giải quyết tiếp.',
    heard: '{{name}}: liên lạc lần cuối {{at}}.',
    heardHint: 'Máy đã liên lạc vẫn có thể còn mục chưa gửi xong. Hãy đối chiếu tổng số trên từng máy.',
    neverHeard: '{{name}}: chưa liên lạc lần nào.',
    unheard: 'Có máy chưa đồng bộ từ khi hết năm',
    unheardHint: 'Nên đồng bộ các máy này trước. Mục nào về sau vẫn được giữ, và chờ lãnh đạo xác nhận.',
    anyway: 'Vẫn khóa sổ bây giờ',
    closed: 'Sổ năm {{year}} đã khóa',
    locked: 'Muốn thay đổi mục này, lãnh đạo cần mở khóa và ghi lý do.',
    goesOn: 'Việc này vẫn giải quyết tiếp được. Muốn xóa, hay sửa số, ngày vào sổ, tên hoặc nội dung, cần mở khóa.',
    unlockHint: 'Mục này sẽ sửa, xóa hoặc khôi phục được, cho đến khi lãnh đạo khóa lại.',
    reopenHint:
      'Cả sổ sẽ ghi thêm và sửa được, cho đến khi khóa lại. Nếu chỉ sửa một mục, hãy mở khóa ở trang của mục đó.',
    reason: 'Lý do',
    reasonHint: 'Lý do được lưu mãi và in cùng sổ. Đừng ghi tên hay thông tin của công dân.',
    action: { reopen: 'Mở lại sổ', unlock: 'Mở khóa mục' },
  },
})

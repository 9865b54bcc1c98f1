import { defineTexts } from '../../base/i18n/catalogue'

export const recordPageTexts = defineTexts({
  record: {
    savedLater: 'Dữ liệu sẽ tự gửi lên tỉnh khi có mạng.',
    notFound: 'Không tìm thấy mục này trên máy này.',
  },
  inbox: { resending: 'Nội dung này chưa được nhận. Hãy xem lại, sửa nếu cần, rồi lưu để gửi lại.' },
  reception: { showEmpty: 'Hiện {{count}} ô còn trống' },
})

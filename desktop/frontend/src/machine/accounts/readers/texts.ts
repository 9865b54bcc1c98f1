import { defineTexts } from '../../../base/i18n/catalogue'

export const readersTexts = defineTexts({
  restrictedReaders: {
    title: 'Người được đọc hồ sơ hạn chế',
    nobody: 'Hiện không ai ở tỉnh thấy đơn tố cáo và hồ sơ hạn chế trên trang, kể cả khi quá hạn.',
    ask: 'Chọn người đọc',
    choose: 'Chọn người đọc…',
    effect:
      'Chỉ những người được chọn mới thấy tên người tố cáo và nội dung đơn của mọi xã. Mỗi thay đổi được ghi vào nhật ký quản trị và báo cho người quản trị, người giám sát.',
  },
})

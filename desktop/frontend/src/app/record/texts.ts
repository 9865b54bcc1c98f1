import { defineTexts } from '../../base/i18n/catalogue'

export const recordPageTexts = defineTexts({
  record: {
    notFound: 'Không tìm thấy mục này trên máy này.',
    notFoundHint: 'Có thể mục chưa được vào sổ, chưa đồng bộ tới đây, hoặc bạn không có quyền xem.',
  },
  reception: { showEmpty: 'Hiện {{count}} ô còn trống' },
})

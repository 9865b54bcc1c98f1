import { defineTexts } from '../../base/i18n/catalogue'

export const recordPageTexts = defineTexts({
  record: {
    notFound: 'Không tìm thấy mục này trên máy này.',
  },
  reception: { showEmpty: 'Hiện {{count}} ô còn trống' },
})

import { defineTexts } from '../../../base/i18n/catalogue'

export const duplicatesFirstTexts = defineTexts({
  duplicates: {
    title: 'Người bị ghi hai lần',
    hint: 'Xem, gộp và tách lại',
    toPerson: 'Trang của người này: hồ sơ đã nộp, gộp hoặc tách lại',
    mark: 'Đã gộp vào mục khác, không tính lần nữa',
  },
})

import { defineTexts } from '../../base/i18n/catalogue'

export const papersTexts = defineTexts({
  papers: {
    title: 'Tờ hướng dẫn',
    hint: 'Hướng dẫn một trang để in',
    for: 'Dành cho',
    officer: 'Cán bộ',
    helper: 'Người hỗ trợ ở xã',
    province: 'Quản trị tỉnh',
    print: 'In',
  },
})

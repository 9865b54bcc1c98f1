import { defineTexts } from '../../../base/i18n/catalogue'

export const benefitsFirstTexts = defineTexts({
  benefits: {
    menu: 'Hộ dân',
    menuHint: 'Hộ, nhân khẩu và rà soát trợ cấp',
    tab: {
      review: 'Rà soát trợ cấp',
      households: 'Hộ',
      residents: 'Nhân khẩu',
      payments: 'Chi trả',
      handouts: 'Cấp phát',
    },
    makeHandout: 'Lập đợt cấp phát',
    person: 'Họ và tên',
    reason: 'Lý do',
    actions: 'Việc cần làm',
    more_one: 'và {{count}} mục nữa',
    more_other: 'và {{count}} mục nữa',
    show_one: 'Xem {{count}} mục',
    show_other: 'Xem {{count}} mục',
  },
})

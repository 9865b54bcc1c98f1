import { defineTexts } from '../../../base/i18n/catalogue'

export const openDataFirstTexts = defineTexts({
  settings: {
    openData: 'Dữ liệu mở',
    openDataHint: 'Công bố số liệu theo xã và tháng. Chỉ những gì đã xem trước và bấm Công bố mới ra ngoài.',
  },
  openData: { none: 'Hiện không công bố gì', stale: 'Đã quá ba tháng' },
  posters: { title: 'Bảng niêm yết', menuHint: 'In thủ tục, thời hạn, phí và số liệu của xã' },
})

import { defineTexts } from '../../base/i18n/catalogue'

export const provinceFirstTexts = defineTexts({
  settings: { lost: 'Máy của các xã', lostHint: 'Cắt máy bị mất, và xem máy nào đã nhận thông báo.' },
  invite: { title: 'Mời các xã' },
  atCentre: {
    invite: { title: 'Các tỉnh' },
    settings: { lost: 'Máy của các tỉnh', lostHint: 'Cắt máy chủ bị mất cắp của một tỉnh.' },
  },
})

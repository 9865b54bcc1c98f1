import { defineTexts } from '../../base/i18n/catalogue'

export const membersFirstTexts = defineTexts({
  settings: {
    members: 'Các máy chủ của tỉnh',
    membersHint: 'Có ba máy chủ thì hỏng một máy các xã vẫn gửi được. Trang này có các bước xử lý khi mất máy chủ.',
    state: { check: 'Cần kiểm tra' },
  },
  atCentre: {
    settings: {
      members: 'Các máy chủ của trung ương',
      membersHint: 'Có ba máy chủ thì hỏng một máy các tỉnh vẫn gửi được. Trang này có các bước xử lý khi mất máy chủ.',
    },
  },
})

import { defineTexts } from '../../base/i18n/catalogue'

export const mergersFirstTexts = defineTexts({
  settings: {
    communeMergers: 'Đổi tên, sáp nhập xã',
    communeMergersHint: 'Số liệu được cộng theo xã mới. Không hồ sơ nào bị sửa.',
    hamletMergers: 'Đổi tên, sáp nhập thôn',
    hamletMergersHint: 'Số liệu được cộng theo thôn mới. Không hồ sơ nào bị sửa.',
  },
  mergers: {
    none: 'Chưa có lần đổi tên hay sáp nhập nào.',
    nowPartOf: '{{name}} nay thuộc {{successor}}.',
    nowCalled: '{{name}} nay là {{today}}.',
  },
})

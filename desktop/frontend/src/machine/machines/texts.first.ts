import { defineTexts } from '../../base/i18n/catalogue'

export const machinesFirstTexts = defineTexts({
  settings: {
    machines: 'Các máy',
    machinesHint: 'Các máy của cơ quan, lần liên lạc gần nhất và đầu số hồ sơ của từng máy.',
    keywords: { machines: 'thêm máy, tường lửa' },
  },
  care: { openPage: 'Mở trang' },
})

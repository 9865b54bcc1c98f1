import { defineTexts } from '../../base/i18n/catalogue'

export const backupsFirstTexts = defineTexts({
  settings: {
    backup: 'Sao lưu',
    backupHint: 'Bản sao lưu dùng để khôi phục khi máy hỏng hoặc mất.',
    keywords: { backup: 'USB, khóa khôi phục' },
    state: { noBackup: 'Chưa sao lưu lần nào' },
  },
  daily: {
    warning: {
      office: { none: 'Cơ quan chưa có bản sao lưu nào.', old: 'Bản sao lưu gần nhất của cơ quan là từ {{day}}.' },
    },
    setUp: 'Mở phần sao lưu',
    tell: 'Hãy báo người quản trị.',
  },
})

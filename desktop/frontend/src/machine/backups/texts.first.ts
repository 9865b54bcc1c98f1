import { defineTexts } from '../../base/i18n/catalogue'

export const backupsFirstTexts = defineTexts({
  settings: {
    backup: 'Sao lưu',
    backupHint: 'Bản sao lưu dùng để khôi phục khi máy hỏng hoặc mất.',
    keywords: { backup: 'USB, khóa khôi phục' },
    state: { noBackup: 'Chưa sao lưu lần nào' },
  },
})

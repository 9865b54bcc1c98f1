import { defineTexts } from '../../../base/i18n/catalogue'

export const lookupFirstTexts = defineTexts({
  settings: {
    public: 'Trang tra cứu cho người dân',
    publicHint: 'Người dân quét mã trên phiếu hẹn để biết hồ sơ đã xong chưa. Trang đó không hiện tên hay thủ tục.',
  },
  publicSide: { off: 'Đang tắt trên máy chủ này' },
})

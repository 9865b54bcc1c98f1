import { defineTexts } from '../../../base/i18n/catalogue'

export const webSettingsTexts = defineTexts({
  webSettings: {
    page_name: {
      label: 'Tên miền của trang này',
      hint: 'Khi cán bộ mở trang qua HTTPS bằng reverse proxy. Để trống là tắt. Sau khi đổi, tên cũ không mở được trang nữa.',
    },
    public: {
      label: 'Cổng của trang công khai',
      hint: 'Địa chỉ IP kèm cổng, ví dụ 127.0.0.1:8742. Để trống là tắt. Mỗi máy chủ của tỉnh đặt riêng.',
    },
    public_proxies: {
      label: 'Proxy ở máy khác',
      hint: 'Địa chỉ IP hoặc dải mạng. Để trống nếu proxy chạy trên máy này.',
    },
  },
})

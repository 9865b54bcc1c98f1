import { defineTexts } from '../../base/i18n/catalogue'

export const settingsTexts = defineTexts({
  settings: {
    search: 'Tìm cài đặt: mật khẩu, nghỉ Tết, người ký…',
    searchProvince: 'Tìm cài đặt: mật khẩu, sao lưu…',
    office: 'Tên, địa chỉ, người ký',
    rules: 'Quy định gửi các xã',
    group: {
      office: 'Cơ quan và cán bộ',
      work: 'Thủ tục và sổ sách',
      communes: 'Các xã',
      safety: 'An toàn dữ liệu',
      connections: 'Máy và kết nối',
    },
    keywords: { rules: 'thủ tục, thời hạn, phí, giờ làm việc, ngày nghỉ Tết, làm bù, mẫu phiếu, danh mục' },
    state: {
      rules_one: '{{count}} quy định đang áp dụng',
      rules_other: '{{count}} quy định đang áp dụng',
      ruled_one: '{{count}} quy định của tỉnh',
      ruled_other: '{{count}} quy định của tỉnh',
      own_one: '{{count}} mục của cơ quan',
      own_other: '{{count}} mục của cơ quan',
      departments_one: '{{count}} bộ phận',
      departments_other: '{{count}} bộ phận',
      defaults: 'Theo mặc định',
      nothingOwn: 'Cơ quan chưa đặt riêng',
    },
    unsure: 'Danh mục chưa có văn bản gốc',
    unsureHint:
      'Các danh mục này chỉ là gợi ý hoặc chưa được đối chiếu với văn bản gốc. Hãy so với văn bản của tỉnh và bổ sung nếu cần.',
  },
  centre: { provinces: 'Các tỉnh' },
})

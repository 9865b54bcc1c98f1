import { defineTexts } from '../../base/i18n/catalogue'

export const settingsTexts = defineTexts({
  settings: {
    search: 'Tìm cài đặt: mật khẩu, nghỉ Tết, người ký…',
    termWords: 'Thời hạn giải quyết, nhận việc, nhắc việc',
    searchProvince: 'Tìm cài đặt: mật khẩu, sao lưu…',
    office: 'Tên và liên hệ',
    menu: 'Các cài đặt',
    checklist: 'Thiết lập',
    regrant: 'Cấp lại khóa hồ sơ hạn chế',
    view: 'Xem',
    viewOf: 'Xem: {{name}}',
    fields: 'Các ô của sổ',
    choices: 'Các lựa chọn',
    compare: 'Đối chiếu: {{name}}',
    compareHow:
      'Hãy so các mục dưới đây với văn bản, biểu mẫu tỉnh đang dùng. Nếu khác, hãy báo người quản trị của tỉnh.',
    source: 'Nguồn',
    group: { office: 'Cơ quan', rules: 'Quy định', machines: 'Máy và dữ liệu' },
    topic: {
      officers: 'Cán bộ',
      hamlets: 'Thôn',
      communes: 'Theo dõi các xã',
      terms: 'Thời hạn và mục tiêu',
      calendar: 'Ngày nghỉ, giờ làm',
      fees: 'Phí, trợ cấp',
      lists: 'Thủ tục, danh mục',
      papers: 'Mẫu giấy tờ',
      machines: 'Các máy',
      server: 'Máy chủ',
      protection: 'Bảo vệ dữ liệu',
      citizens: 'Người dân',
      programs: 'Cổng, phần mềm khác',
    },
    unsure: 'Cần đối chiếu',
    unsureHint: 'Hãy so các mục này với văn bản của tỉnh.',
  },
})

import { defineTexts } from '../../../base/i18n/catalogue'
import { accessLogFirstTexts } from './texts.first'

export const accessLogTexts = defineTexts({
  access: {
    about: 'Sổ, hồ sơ',
    record: 'Mã trong máy',
    restricted: 'Hạn chế',
    where: 'Nhật ký của máy nào',
    here: 'Máy này',
    others: 'Các máy khác',
    communes: 'Các xã',
    othersHint:
      'Các máy khác chỉ gửi về các lượt đăng nhập, xuất dữ liệu, xem hồ sơ hạn chế và bị từ chối. Thông tin về chậm nửa ngày.',
    all: 'Tất cả',
    filter: { only: 'Loại việc', officer: 'Cán bộ', commune: 'Xã', from: 'Từ ngày', to: 'Đến ngày' },
    only: {
      'sign-ins': 'Đăng nhập',
      records: 'Mở hồ sơ',
      restricted: 'Hồ sơ hạn chế',
      exports: 'Xuất, tải và in',
      refusals: 'Bị từ chối',
    },
    more: 'Còn các lượt cũ hơn. Hãy lọc theo ngày, cán bộ hoặc loại việc.',
    check: 'Kiểm tra nhật ký',
    intact: 'Cả {{n}} dòng đều đúng như khi được ghi.',
    tampered: 'Nhật ký đã bị sửa. Hãy báo tỉnh, và giữ nguyên máy này.',
  },
}).including(accessLogFirstTexts)

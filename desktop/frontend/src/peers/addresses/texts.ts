import { defineTexts } from '../../base/i18n/catalogue'
import { addressesFirstTexts } from './texts.first'

export const addressesTexts = defineTexts({
  addresses: {
    field: 'Các địa chỉ, mỗi dòng một địa chỉ',
    fieldHint:
      'Dạng https://tên-miền (qua reverse proxy), tên-miền, hoặc tên-miền:cổng. Tối đa bốn dòng; dòng đầu được in trên thư mời.',
    announce: 'Gửi cho các xã',
    useName: 'Nên dùng tên miền thay cho địa chỉ IP: khi chuyển máy chủ, chỉ cần sửa DNS.',
    unset: 'Chưa ai đặt địa chỉ này. Hãy thử xem từ bên ngoài có kết nối được không.',
    thinPort: 'Không bắt buộc: mở cổng UDP {{port}} để các xã có đường truyền chậm đồng bộ nhanh hơn.',
    since: 'Thông báo lúc {{at}}: {{learned}}/{{all}} xã đã biết, {{reached}} xã đã kết nối được.',
    behind:
      'Hãy giữ địa chỉ cũ tới khi mọi xã đã biết. Nếu địa chỉ cũ đã ngừng, hãy gửi USB dữ liệu cho xã như thường lệ, hoặc gọi điện nhờ xã nhập địa chỉ mới ở Cài đặt › Kết nối với tỉnh.',
    communes: 'Các xã đã biết địa chỉ',
    commune: 'Xã',
    state: 'Tình trạng',
    states: {
      queued: 'Chưa xác nhận',
      arrived: 'Đã tới xã, chưa áp dụng',
      learned: 'Đã biết',
      reached: 'Đã kết nối được',
    },
    older: 'Nếu kéo dài, có thể xã cần cập nhật chương trình.',
  },
  atCentre: {
    addresses: {
      behind: 'Hãy giữ địa chỉ cũ tới khi mọi tỉnh đã biết địa chỉ mới, hoặc nhờ tỉnh nhập ở Cài đặt › Trung ương.',
      older: 'Nếu kéo dài, có thể tỉnh cần cập nhật chương trình.',
    },
  },
}).including(addressesFirstTexts)

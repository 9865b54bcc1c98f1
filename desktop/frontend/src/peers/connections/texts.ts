import { defineTexts } from '../../base/i18n/catalogue'

export const waysTexts = defineTexts({
  connection: {
    title: 'Proxy và địa chỉ máy chủ',
    about: 'Chỉ cần nhập khi mạng của cơ quan phải đi qua proxy, hoặc khi máy chủ đã đổi địa chỉ.',
    proxy: 'Proxy của cơ quan',
    proxyHint: 'Tên máy và cổng, do người quản trị mạng cung cấp. Chỉ dùng với địa chỉ https://.',
    user: 'Tên đăng nhập proxy',
    password: 'Mật khẩu proxy',
    passwordKept: 'Để trống thì giữ nguyên',
    address: 'Địa chỉ mới của máy chủ',
    addressHint: 'Máy này vẫn thử cả các địa chỉ cũ, và chỉ gửi dữ liệu cho đúng máy chủ đã kết nối.',
    ways: 'Các đường kết nối, theo thứ tự thử',
    way: 'Địa chỉ',
    through: 'qua proxy {{proxy}}',
    kinds: { tcp: 'trực tiếp', websocket: 'HTTPS', thin: 'đường truyền chậm (UDP)' },
    source: 'Nguồn',
    sources: {
      typed: 'Nhập ở máy này',
      announced: 'Tỉnh thông báo',
      configured: 'Khi kết nối lần đầu',
      earlier: 'Thông báo cũ',
      main: 'Theo máy chính',
    },
    worked: 'Dùng gần nhất',
    test: 'Kiểm tra',
    testing: 'Đang kiểm tra…',
    works: 'Kết nối được tới {{address}}.',
    fails: 'Chưa kết nối được tới {{address}}',
  },
})

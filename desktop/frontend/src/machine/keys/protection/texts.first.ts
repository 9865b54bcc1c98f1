import { defineTexts } from '../../../base/i18n/catalogue'

export const protectionFirstTexts = defineTexts({
  settings: {
    keys: 'Khóa dữ liệu',
    keysHint: 'Cách dữ liệu trên máy này được bảo vệ nếu mất máy hoặc ổ đĩa.',
    keywords: { keys: 'mật khẩu, mã hóa, chữ ký số, chứng thư số tin cậy' },
    state: { unlocked: 'Khóa để cùng ổ đĩa với dữ liệu' },
  },
  care: { kind: { password: 'mật khẩu', 'key-file': 'tệp khóa', environment: 'biến môi trường', unknown: 'không rõ' } },
  replace: { bySheet: { open: 'Máy chính đã hỏng hoặc mất?' } },
  protect: {
    checklist: {
      title: 'Sẵn sàng cho dữ liệu thật',
      count: 'Đã xong {{done}} trên {{all}} việc',
      done: 'Đã xong',
      open: 'Chưa xong',
      doIt: 'Làm ngay',
      advised: 'Nên có thêm',
      entry: {
        office: 'Tên cơ quan và người ký, để in trên phiếu',
        Thon: 'Các thôn, tổ dân phố',
        BoPhan: 'Các bộ phận',
        LinhVuc: 'Các lĩnh vực phụ trách',
      },
    },
    unprotected: 'Chưa được bảo vệ',
    protect: 'Bật bảo vệ',
    working: 'Đang làm, xin chờ…',
    tellAdministrator: 'Hãy báo người quản trị.',
    offer: {
      title: 'Máy này chưa được bảo vệ',
      why: 'Ai lấy được máy hoặc chép được thư mục của nó sẽ đọc được mọi hồ sơ.',
      later: 'Để sau',
    },
    sheet: {
      title: 'Tờ khôi phục',
      why: 'Khi không còn ai nhớ mật khẩu, tờ này mở được dữ liệu của máy. Hãy in hoặc chép ra giấy: mã sẽ không hiện lại.',
      print: 'In',
      printed: 'Tôi đã in hoặc chép xong',
      keep: 'Ai có tờ này cùng với máy hoặc bản sao lưu thì đọc được tất cả. Hãy cất trong két, không để cạnh máy, không chụp ảnh.',
      use: 'Cách dùng: ở trang đăng nhập, bấm “Dùng tờ khôi phục” rồi gõ 48 chữ số này, từng hàng từ trái sang phải.',
      signature: 'Ngày in: ……………………    Người giữ: ……………………………………',
      typeBack: 'Gõ lại mã từ tờ giấy',
      howToType: 'Chỉ có chữ số; cách nhau bằng dấu gì cũng được.',
      showAgain: 'Xem lại mã',
      back: 'Quay lại',
    },
    locked: {
      title: 'Máy đang khóa',
      why: 'Chương trình vừa khởi động. Máy chưa gửi, nhận hay sao lưu gì cho tới khi có người đăng nhập.',
      kept: 'Những gì bạn đang nhập dở vẫn còn. Đừng đóng cửa sổ: hãy gõ mật khẩu để làm tiếp.',
      working: 'Đang mở khóa…',
      failed: 'Chưa mở được máy',
    },
    recovery: {
      open: 'Dùng tờ khôi phục',
      title: 'Dùng mã khôi phục',
      colleague: 'Dễ nhất là nhờ một đồng nghiệp đăng nhập trước. Nếu không có ai, hãy lấy tờ khôi phục của máy này.',
      administrator:
        'Cán bộ quên mật khẩu thì xin người quản trị một mã đăng nhập. Chỉ khi chính người quản trị quên mới cần tờ khôi phục.',
      code: 'Mã trên tờ khôi phục, hoặc mã tỉnh cấp',
      forgotten: 'Đặt lại cả mật khẩu của người quản trị',
      officer: 'Tên đăng nhập của người quản trị',
      officerHint: 'Để trống nếu là người quản trị đầu tiên. Việc này được ghi vào nhật ký.',
      unlock: 'Mở khóa',
      reset: 'Đặt lại mật khẩu',
      lost: 'Mất cả tờ khôi phục?',
      askProvince: 'Hãy gửi mã yêu cầu này cho người quản trị của tỉnh, rồi gõ mã tỉnh cấp vào ô trên.',
    },
  },
  officeSheet: {
    paper: 'Tờ này dùng cho mọi máy của văn phòng, nhưng chỉ được gõ trên máy chính.',
    visited:
      'Trang này đang được mở từ máy khác, nên không hiện và không nhận tờ khôi phục. Hãy làm ngay tại máy chính, hoặc dùng lệnh vungxa sheet ở đó.',
    recovery: {
      open: 'Quên mật khẩu?',
      never: 'Đừng gõ tờ khôi phục của văn phòng vào đây.',
      locked:
        'Dễ nhất là nhờ một đồng nghiệp đăng nhập trước. Nếu không có ai, người quản trị cấp mã cho máy này ở máy chính, trong Cài đặt › Khóa dữ liệu.',
      unlocked: 'Hãy xin người quản trị một phiếu hoặc mã đăng nhập mới ở máy chính.',
      code: 'Mã do máy chính hoặc tỉnh cấp',
      orOwn: 'Tờ riêng của máy này vẫn dùng được.',
      byProvince: 'Đây là mã của tỉnh: đặt lại cả mật khẩu của người quản trị',
      request: 'Máy chính cần mã yêu cầu?',
      requestHow: 'Máy này dùng tờ in ngày {{day}}. Hãy gõ thêm mã yêu cầu này ở máy chính.',
    },
  },
})

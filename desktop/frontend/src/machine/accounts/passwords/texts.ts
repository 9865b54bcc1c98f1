import { defineTexts } from '../../../base/i18n/catalogue'

export const passwordsTexts = defineTexts({
  slips: {
    title: 'Phiếu đăng nhập',
    lacking_one: '{{count}} cán bộ chưa đặt mật khẩu chung',
    lacking_other: '{{count}} cán bộ chưa đặt mật khẩu chung',
    open: 'In phiếu đăng nhập…',
    forWhom: 'Cấp phiếu cho',
    hasOne: 'Đã có phiếu chưa dùng. Cấp phiếu mới thì phiếu cũ hết giá trị.',
    make: 'Cấp phiếu',
    print: 'In',
    onlyNow: 'Các mã chỉ hiện lần này. Hãy in, cắt rời và đưa tận tay từng người.',
    signInName: 'tên đăng nhập: {{name}}',
    how: 'Ở một máy thường (không phải máy chính hay máy được đọc hồ sơ hạn chế), hãy gõ họ tên, gõ mã trên vào ô Mật khẩu, rồi đặt mật khẩu của mình. Phiếu dùng một lần, trước ngày {{day}}. Đừng cho ai xem; dùng xong hãy hủy phiếu.',
    notAtMain: {
      only: 'Văn phòng chưa có máy thường nào, mà phiếu không mở khóa được {{name}} sau khi bật máy.',
      marked: '{{name}} đã được đánh dấu để đọc hồ sơ hạn chế, nên phiếu không mở khóa hay đăng nhập được ở đó.',
      instead:
        'Ai làm việc ở máy đó cần mã riêng của máy: bấm “Cấp mã đăng nhập” cạnh tên người đó, rồi chọn {{name}}.',
    },
    elsewhere: 'Phiếu đăng nhập được in trên trang của máy chính, {{name}}.',
    noMain: 'Phiếu đăng nhập được in trên máy chính, mà văn phòng hiện không có máy chính. Hãy lập máy thay thế.',
  },
})

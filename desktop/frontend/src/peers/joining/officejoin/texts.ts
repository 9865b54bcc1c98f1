import { defineTexts } from '../../../base/i18n/catalogue'

export const officeJoinTexts = defineTexts({
  addMachine: {
    open: 'Thêm máy',
    opening: 'Đang chuẩn bị kết nối…',
    typeCode: 'Mở Vùng Xa trên máy mới, rồi gõ vào đây mã 20 chữ và số hiện trên máy đó.',
    name: 'Tên của máy mới',
    proposedName: 'Máy số {{number}}',
    add: 'Thêm máy này',
    awaiting: 'Đang chờ {{name}} kết nối…',
    notCalling: 'Nếu chờ lâu, ở máy mới hãy bấm “Máy chính không tìm thấy máy này?” và gõ địa chỉ: {{address}}',
    retype: 'Gõ lại mã',
    otherWays: 'Cách khác: mã ngắn hoặc USB',
    notSharing:
      'Máy mới sẽ cần tờ khôi phục riêng. Để thêm máy chỉ bằng một mã, hãy chuyển sang dùng chung trong Cài đặt › Khóa dữ liệu.',
    signInShared: 'Ở máy đó, cán bộ đăng nhập bằng mật khẩu chung hoặc phiếu đăng nhập của mình.',
    slip: 'Bạn chưa có mật khẩu chung. Ở máy đó, hãy đăng nhập bằng tên {{name}} và gõ mã này vào ô mật khẩu. Mã sẽ không hiện lại.',
    onNew: 'Trên máy mới, mở Vùng Xa, bấm “Cách khác” rồi gõ mã này:',
    address: 'Nếu máy mới không tự tìm thấy máy này, gõ thêm địa chỉ: {{address}}',
    until: 'Mã dùng được đến {{until}}.',
    compare: '{{name}} đang xin kết nối. Bốn từ này có giống hệt trên máy đó không?',
    waiting: 'Đang chờ người ở máy mới bấm “Giống hệt”…',
    joined: 'Đã thêm {{name}} vào văn phòng. Hồ sơ đang được chép sang, mất khoảng vài phút.',
    who: 'Ai sẽ làm việc ở máy đó?',
    code: 'Cấp mã đăng nhập',
    codeHow: 'Gõ mã này ở trang đăng nhập của {{machine}}. Dùng một lần, đến {{until}}.',
    again: 'Lấy mã mới',
    done: 'Xong',
    byStick: 'Máy mới ở nơi khác? Dùng USB',
    byLine: 'Hai máy cùng mạng? Dùng mã ngắn',
    stickHow:
      'Trên máy mới, mở Vùng Xa, bấm “Cách khác”, rồi “Dùng USB”. Mang USB đó sang đây, cắm vào, và gõ mã đang hiện trên máy mới.',
    stickCode: 'Mã trên máy mới',
    stickTake: 'Thêm máy bằng USB này',
    stickWorking: 'Đang ghi hồ sơ lên USB… Đừng rút ra.',
    joinedStick: 'Đã thêm {{name}} vào văn phòng. Hồ sơ đã được chép ra USB: hãy mang về cắm vào máy mới.',
  },
})

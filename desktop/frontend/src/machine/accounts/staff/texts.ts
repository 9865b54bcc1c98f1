import { defineTexts } from '../../../base/i18n/catalogue'
import { officersFirstTexts } from './texts.first'

export const officersTexts = defineTexts({
  officerReview: { waits: '{{id}} · chờ xem lại' },
  collision: { title: 'Trùng tên đăng nhập', separate: 'Tách', retired: '{{id}} · tài khoản cũ, đã tách' },
  officers: {
    centreRole: 'Quản trị trung ương',
    centreRoleHint: 'Nhận dữ liệu của các tỉnh và quản lý máy chủ',
    add: 'Thêm cán bộ',
    change: 'Sửa {{name}}',
    name: 'Họ tên',
    post: 'Chức vụ',
    roles: 'Vai trò',
    fields: 'Lĩnh vực phụ trách',
    standIn: 'Người làm thay khi vắng',
    nobody: 'không có',
    signsInAs: 'tên đăng nhập:',
    seen: 'Đăng nhập ở máy này',
    never: 'chưa lần nào',
    leave: 'Thôi làm việc',
    leaving: '{{name}} sẽ không đăng nhập được nữa. Hồ sơ đã lưu vẫn giữ tên cán bộ này.',
    back: 'Làm việc lại',
    needRole: 'Chọn ít nhất một vai trò.',
    code: 'Cấp mã đăng nhập',
    codeFor: 'Mã đăng nhập của {{name}}',
    codeAt: 'Đăng nhập ở máy',
    codeMake: 'Cấp mã',
    codeLink: 'Hoặc gửi riêng liên kết này, để mở trên máy tính của người đó',
    codeHow:
      'Đọc mã này cho {{name}}. Trên “{{machine}}”, chọn “Dùng mã” khi đăng nhập rồi đặt mật khẩu mới. Mã dùng được một lần, đến {{until}}.',
    codeRestart: 'Nếu chương trình trên máy này khởi động lại trước khi mã được dùng, hãy cấp mã mới.',
    here: 'máy này',
  },
  batch: { handOverOf: 'Bàn giao việc của {{name}}' },
  protect: {
    leaving: {
      last: '{{name}} là người cuối cùng mở được {{names}}.',
      lastHow:
        'Nếu tiếp tục, sẽ phải dùng tờ khôi phục mới mở được máy đó. Trước hết hãy để một đồng nghiệp đặt mật khẩu ở đó, bằng phiếu hoặc mã đăng nhập.',
      untilSync: 'Cán bộ này vẫn mở khóa và đăng nhập được ở các máy sau cho tới khi đồng bộ xong: {{names}}.',
    },
  },
  limits: {
    rights: 'Quyền riêng',
    right: {
      export: 'Xuất dữ liệu ra tệp',
      delete: 'Xóa và khôi phục hồ sơ',
      deleted: 'Xem hồ sơ đã xóa',
      fee: 'Sửa hoặc miễn phí, lệ phí',
    },
    residents: 'Xem hộ dân',
    residentsHint:
      'Danh sách hộ, nhân khẩu và chi trả của cả xã. Nên cấp cho cán bộ một cửa và cán bộ văn hóa - xã hội.',
    fieldsOnly: 'Chỉ xem hồ sơ thuộc lĩnh vực phụ trách',
    fieldsOnlyHint: 'Hồ sơ được giao cho cán bộ này thì vẫn xem được. Các sổ khác không bị giới hạn.',
    needField: 'Hãy chọn ít nhất một lĩnh vực.',
  },
  slips: {
    choice: 'Mọi máy thường (phiếu đăng nhập)',
    replaces: 'Nếu cán bộ đã có mật khẩu chung, mật khẩu đó vẫn dùng được cho tới khi dùng phiếu mới.',
    own: {
      main: '{{name}} (máy chính, mật khẩu riêng)',
      marked: '{{name}} (đã đánh dấu, mật khẩu riêng)',
      other: '{{name}} (chưa nhận mật khẩu chung)',
    },
  },
}).including(officersFirstTexts)

import { defineTexts } from '../../base/i18n/catalogue'

export const fieldsTexts = defineTexts({
  record: {
    missing: 'chưa có',
    packed: '(do chương trình lưu)',
    yes: 'có',
    no: 'không',
    temporary: 'mã tạm',
    temporaryHint: 'Mã do máy này đặt tạm. Số chính thức được cấp sau.',
    temporaryNew: 'Để trống để cấp tự động',
  },
  urgency: { question: 'Việc này có khẩn không?', yes: 'Khẩn', no: 'Không khẩn' },
  links: { none: 'Chưa có.' },
  firstSteps: {
    askAdministrator: 'Người quản trị thêm trong Cài đặt.',
    Thon: { add: 'Thêm các thôn', empty: 'Chưa có thôn, tổ dân phố nào.' },
    BoPhan: { add: 'Thêm các bộ phận', empty: 'Chưa có bộ phận nào.' },
    LinhVuc: { add: 'Thêm các lĩnh vực', empty: 'Chưa có lĩnh vực nào.' },
    names: 'Mỗi dòng một tên',
    paste: 'Gõ, hoặc dán một cột từ Excel. Tên đã có thì được bỏ qua.',
    proposed: 'Đây chỉ là các tên thường gặp; hãy sửa cho đúng với xã mình.',
    noName: 'Hãy nhập ít nhất một tên.',
    tooLong: 'Tên dài quá {{most}} ký tự: {{name}}',
  },
})

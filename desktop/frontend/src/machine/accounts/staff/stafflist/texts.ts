import { defineTexts } from '../../../../base/i18n/catalogue'

export const staffListTexts = defineTexts({
  staffList: {
    title: 'Thêm từ danh sách',
    hint: 'Chọn tệp Excel có cột Họ và tên và cột Chức vụ. Vai trò được gợi ý theo chức vụ; hãy xem lại trước khi thêm.',
    proposals: 'Cán bộ do tỉnh đề xuất',
    proposalsHint: 'Hãy xem lại từng người và vai trò. Người không được chọn sẽ được bỏ qua.',
    proposed_one: 'Tỉnh đề xuất {{count}} cán bộ',
    proposed_other: 'Tỉnh đề xuất {{count}} cán bộ',
    add_one: 'Thêm {{count}} cán bộ',
    add_other: 'Thêm {{count}} cán bộ',
    added_one: 'Đã thêm {{count}} cán bộ.',
    added_other: 'Đã thêm {{count}} cán bộ.',
    dismiss: 'Bỏ qua các đề xuất',
    remark: 'Lưu ý',
    fresh: 'Cán bộ mới',
    present: 'Đã có tài khoản',
    left: 'Đã thôi làm việc ở đây',
    dismissed: 'Đã bỏ qua trước đây',
    noRole: 'Chọn vai trò nếu người này cần tài khoản',
    namesake: 'Trùng tên với người khác',
    nobody: 'Danh sách không có ai.',
  },
})

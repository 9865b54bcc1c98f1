// What the households' page says about who is owed what, in both languages. The reasons come from the node.
export const benefitsVi = {
  menu: 'Hộ dân',
  menuHint: 'Ai đủ tuổi mà chưa có trợ cấp, ai đã mất mà còn tên chi trả',
  title: 'Không ai bị bỏ sót',
  import: 'Nhập bản mới',
  unprotected: 'Danh sách hộ chỉ được giữ trên máy đã bảo vệ dữ liệu. Máy này chưa được bảo vệ.',
  noRight: 'Bạn chưa được xem danh sách hộ. Nếu công việc cần, hãy nhờ quản trị viên cấp quyền trong mục Cán bộ.',
  proposes: 'Đây là gợi ý, cán bộ quyết định. Người dân tự ký đề nghị và có quyền từ chối.',
  person: 'Họ và tên',
  reason: 'Lý do',
  actions: 'Việc cần làm',
  more_one: 'và {{count}} người nữa',
  more_other: 'và {{count}} người nữa',
  show_one: 'Xem {{count}} người',
  show_other: 'Xem {{count}} người',
}

export const benefitsEn: typeof benefitsVi = {
  menu: 'Households',
  menuHint: 'Who is old enough and has no pension, and who has died and is still paid',
  title: 'Nobody left out',
  import: 'Import a newer list',
  unprotected: 'Lists of households are kept only on protected machines. This machine is not protected yet.',
  noRight: 'You may not see the households. If your work needs them, ask an administrator for the right.',
  proposes: 'These are proposals, and an officer decides. A citizen signs her own request, and may decline.',
  person: 'Name',
  reason: 'Reason',
  actions: 'What to do',
  more_one: 'and {{count}} more',
  more_other: 'and {{count}} more',
  show_one: 'Show {{count}} person',
  show_other: 'Show {{count}} people',
}

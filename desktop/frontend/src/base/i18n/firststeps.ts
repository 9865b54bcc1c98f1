// The words of a new office's first steps and empty lists, in both languages.
export const firstStepsVi = {
  title: 'Những việc đầu tiên',
  lead: 'Có thể tiếp nhận hồ sơ ngay. Các việc dưới đây làm lúc nào cũng được.',
  done: 'đã có',
  askAdministrator: 'Người quản trị thêm trong Cài đặt.',
  office: { what: 'Tên cơ quan và người ký, để in trên phiếu', add: 'Thêm thông tin văn phòng' },
  officers: { what: 'Các cán bộ khác, để giao việc và trình ký', add: 'Thêm cán bộ' },
  Thon: { what: 'Các thôn, tổ dân phố', add: 'Thêm các thôn', empty: 'Chưa có thôn, tổ dân phố nào.' },
  BoPhan: { what: 'Các bộ phận', add: 'Thêm các bộ phận', empty: 'Chưa có bộ phận nào.' },
  LinhVuc: { what: 'Các lĩnh vực phụ trách', add: 'Thêm các lĩnh vực', empty: 'Chưa có lĩnh vực nào.' },
  names: 'Mỗi dòng một tên',
  paste: 'Gõ, hoặc dán một cột từ Excel. Tên đã có thì được bỏ qua.',
  proposed: 'Đây chỉ là các tên thường gặp; hãy sửa cho đúng với xã mình.',
  noName: 'Hãy nhập ít nhất một tên.',
  tooLong: 'Tên dài quá {{most}} ký tự: {{name}}',
}

export const firstStepsEn: typeof firstStepsVi = {
  title: 'First steps',
  lead: 'You can receive dossiers right away, and take these steps at any time.',
  done: 'done',
  askAdministrator: 'An administrator adds these in the settings.',
  office: { what: 'The office’s name and its signer, for the slips', add: 'Add the office’s details' },
  officers: { what: 'The other officers, who are assigned work and sign', add: 'Add officers' },
  Thon: { what: 'The hamlets', add: 'Add the hamlets', empty: 'There are no hamlets yet.' },
  BoPhan: { what: 'The departments', add: 'Add the departments', empty: 'There are no departments yet.' },
  LinhVuc: { what: 'The fields of work', add: 'Add the fields of work', empty: 'There are no fields of work yet.' },
  names: 'One name on each line',
  paste: 'Type them, or paste a column from Excel. A name that is already there is skipped.',
  proposed: 'These are only common names. Change them to suit your office.',
  noName: 'Enter at least one name.',
  tooLong: 'This name is longer than {{most}} characters: {{name}}',
}

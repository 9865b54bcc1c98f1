// What is said about unsaved forms and parked receptions, in both languages.
export const draftsVi = {
  restored: 'Bản nháp lúc {{at}}, chưa lưu vào sổ.',
  discard: 'Bỏ bản nháp',
  discardOne: 'Bỏ bản nháp: {{title}}',
  discardQuestion: 'Những gì đã nhập trong bản nháp này sẽ mất.',
  notKept: 'Chưa giữ được bản nháp.',
  left: 'Đã giữ bản nháp, chưa lưu vào sổ.',
  leftHint: 'Mở lại biểu mẫu đó để làm tiếp.',
  park: 'Tạm gác',
  parked: 'Đã tạm gác hồ sơ.',
  parkedHint: 'Mở lại ở trang Hôm nay.',
  parkedChip: 'tạm gác',
  title: 'Đang làm dở',
  more: 'thêm {{n}}',
  locked: 'Bản nháp đã mã hóa, chỉ mở bằng mật khẩu lúc nhập',
}

export const draftsEn: typeof draftsVi = {
  restored: "A draft from {{at}}. It isn't saved in the register yet.",
  discard: 'Discard the draft',
  discardOne: 'Discard the draft: {{title}}',
  discardQuestion: 'What was typed into this draft will be lost.',
  notKept: "The draft couldn't be kept.",
  left: "Kept as a draft. It isn't saved in the register yet.",
  leftHint: 'Open that form again to go on.',
  park: 'Park',
  parked: 'The reception is parked.',
  parkedHint: 'Open it again on the page Today.',
  parkedChip: 'parked',
  title: 'Unfinished',
  more: '{{n}} more',
  locked: 'An encrypted draft, which opens only with the password that you had then',
}

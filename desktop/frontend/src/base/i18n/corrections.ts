// The words for refunds and corrections, in both languages.
export const correctionVi = {
  title: 'Đính chính',
  reason: 'Lý do',
  needsReason: 'Hãy ghi lý do.',
  save: 'Lưu đính chính',
  sentence: 'Đính chính {{what}}',
  noReason: 'không có lý do kèm theo',
  dated: '{{what}} ghi là {{at}}',
}

export const correctionEn = {
  title: 'Correction',
  reason: 'Reason',
  needsReason: 'Give a reason.',
  save: 'Save the correction',
  sentence: 'Corrected {{what}}',
  noReason: 'no reason is recorded',
  dated: '{{what}} entered as {{at}}',
}

export const refundVi = {
  give: 'Hoàn tiền',
  retake: 'Thu lại',
  more: 'Thu thêm',
  cancel: 'Hủy khoản ghi nhầm',
  today: 'Khoản này được ghi vào tiền hôm nay của bạn. Tiền của những ngày trước giữ nguyên.',
  cancelLead: 'Chỉ hủy khi thực tế không có khoản {{amount}} này. Tiền ngày {{day}} sẽ có thêm một dòng đính chính.',
  badAmount: 'Hãy ghi số tiền lớn hơn 0 và không quá {{amount}}.',
  withStep: 'Hoàn lại {{amount}} cho người dân ngay bây giờ',
  withheld: 'Hồ sơ đã thu {{amount}}. Nếu cần hoàn tiền, hãy nhờ người có quyền sửa phí.',
  takeWithStep: 'Thu {{amount}} ngay bây giờ',
  kind: { payment: 'Thu phí', refund: 'Hoàn tiền', correction: 'Đính chính' },
  savedBy: '{{who}} ghi lúc {{at}}',
  removed: 'mục này đã bị xóa',
  given: 'Hoàn {{amount}} đ',
  retaken: 'Thu {{amount}} đ',
  cancelled: 'Hủy khoản {{amount}} đ ghi nhầm',
  chosen: 'Chọn cách ghi phí được giữ',
  confirmed: 'Xác nhận các khoản hoàn tiền',
}

export const refundEn = {
  give: 'Refund',
  retake: 'Take it again',
  more: 'Take more',
  cancel: 'Cancel a mistaken entry',
  today: 'This is booked in your cash of today. Earlier days stay as they are.',
  cancelLead: 'Cancel it only if these {{amount}} never changed hands. The cash of {{day}} gets a correction.',
  badAmount: 'Write an amount above 0 and up to {{amount}}.',
  withStep: 'Give {{amount}} back to the citizen now',
  withheld: 'A fee of {{amount}} was paid. For a refund, ask somebody who may change fees.',
  takeWithStep: 'Take {{amount}} now',
  kind: { payment: 'Payment', refund: 'Refund', correction: 'Correction' },
  savedBy: 'entered by {{who}} at {{at}}',
  removed: 'the record was deleted',
  given: 'Refunded {{amount}} đ',
  retaken: 'Took {{amount}} đ',
  cancelled: 'Cancelled a mistaken entry of {{amount}} đ',
  chosen: 'Chose which fee stands',
  confirmed: 'Confirmed the refunds',
}

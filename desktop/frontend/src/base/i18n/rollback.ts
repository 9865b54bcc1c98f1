// A machine that has gone back in time. The node words the facts, which `vungxa status` prints too.
export const rollbackVi = {
  checks: 'Việc cần kiểm tra',
  open: 'Mở',
  close: 'Đóng thông báo…',
  closeTitle: 'Đóng thông báo',
  closeHow: 'Chỉ đóng khi đã kiểm tra xong. Mã truy cập cũ sẽ bị thu hồi hẳn.',
  closeIncomplete:
    'Vẫn còn nơi chưa liên lạc lại. Sau khi đóng, số liệu và báo cáo không còn được đánh dấu là có thể thiếu.',
  checked: 'Đã kiểm tra xong',
  onlyMoved: 'Chỉ chuyển sang ổ khác, không mất gì',
  incomplete: 'Có thể còn thiếu: dữ liệu vừa lùi về thời điểm cũ.',
  communes: 'Có số liệu mới của {{n}} trên {{all}} xã',
  machines: 'Số liệu tới {{at}}, của {{n}} trên {{all}} máy.',
  openData:
    'Dữ liệu vừa lùi về thời điểm cũ, nên chưa biết xã nào còn thiếu số liệu. Hãy kiểm tra xong rồi mới công bố.',
}

export const rollbackEn: typeof rollbackVi = {
  checks: 'What to check',
  open: 'Open',
  close: 'Close this notice…',
  closeTitle: 'Close the notice',
  closeHow: 'Close it only when all is checked. The earlier tokens are revoked for good.',
  closeIncomplete:
    'Not everybody has been in touch since. Once it is closed, figures and reports are no longer marked as possibly incomplete.',
  checked: 'All is checked',
  onlyMoved: 'It was only moved, and nothing is lost',
  incomplete: 'Possibly incomplete: the data have gone back in time.',
  communes: 'Recent figures from {{n}} of {{all}} {{all, plural(one: commune; other: communes)}}',
  machines: 'As of {{at}}, from {{n}} of {{all}} {{all, plural(one: machine; other: machines)}}.',
  openData:
    'The data have gone back in time, so any commune’s figures may be missing. Finish the check before you publish.',
}

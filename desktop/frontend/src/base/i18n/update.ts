// What is said about new programs, in both languages.
export const updateVi = {
  running: 'Máy này đang chạy bản {{version}}.',
  former: 'Bản trước ({{version}}) vẫn được giữ để dùng lại khi cần.',
  none: 'Chưa có bản cập nhật nào tới máy này.',
  offered: 'Bản mới nhất: {{version}}',
  withdrawn: 'Tỉnh đã thu hồi bản {{version}}',
  self: 'máy này',
  fetched: '{{have}} trên {{all}}',
  now: 'Cập nhật ngay',
  nowHow:
    'Chương trình dừng vài giây, rồi mọi người ở máy này đăng nhập lại. Nếu bản mới không chạy được, bản cũ chạy tiếp.',
  asked: 'Máy đang cập nhật. Khi trang hỏi, hãy đăng nhập lại.',
  how: 'Mỗi máy tự cập nhật ngoài giờ làm việc, kể cả giờ nghỉ trưa.',
  listed: 'Danh sách chỉ có những máy đã báo kết quả.',
}

export const updateEn: typeof updateVi = {
  running: 'This machine runs {{version}}.',
  former: 'The former one, {{version}}, is kept to go back to.',
  none: 'No update has reached this machine yet.',
  offered: 'Newest release: {{version}}',
  withdrawn: 'The province has taken back {{version}}',
  self: 'this machine',
  fetched: '{{have}} of {{all}}',
  now: 'Update now',
  nowHow:
    'The program stops for some seconds, and everybody at this machine signs in again. If the new one doesn’t work, the old one goes on.',
  asked: 'The machine is updating. Sign in again when the page asks.',
  how: 'Each machine updates itself outside office hours, also in the lunch break.',
  listed: 'A machine that hasn’t answered isn’t listed yet.',
}

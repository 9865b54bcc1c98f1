// What is said about machines that were lost, and in the audit log, in both languages.

export const cuttingVi = {
  lost: {
    find: 'Tìm máy hoặc xã',
    none: 'Chưa có xã nào tham gia, nên chưa có máy nào ở đây.',
    nothing: 'Không tìm thấy máy nào.',
    machine: 'Máy',
    heardFrom: 'Kết nối lần cuối',
    cut: 'Cắt máy…',
    title: 'Cắt {{name}}',
    effect:
      'Tỉnh không nhận và không gửi gì cho máy này nữa, ngay từ lúc bấm. Các máy khác của văn phòng cũng từ chối máy này khi nhận được thông báo, qua mạng hoặc USB.',
    later:
      'Những gì máy này lưu từ giờ được giữ riêng ở văn phòng, trong “Việc cần xem”: ở đó có người xem và lưu lại cái đúng.',
    forGood: 'Không thể hoàn tác. Nếu tìm thấy máy, hãy lấy việc chưa gửi ra, xóa dữ liệu rồi thêm nó như máy mới.',
    reason: 'Lý do',
    reasonHint: 'Ví dụ: mất ở bến xe ngày 3/12. Được ghi vào nhật ký quản trị.',
    password: 'Mật khẩu của bạn',
    submit: 'Cắt máy này',
    done: 'Đã cắt {{machine}}, {{office}}.',
    key: 'Máy đó giữ khóa của văn phòng. Hãy bấm “Thay máy…” ở dòng của xã trong Cần xử lý, và đừng khôi phục bản sao lưu của nó.',
    was: 'Bị cắt {{at}}, bởi {{by}}: {{reason}}',
    heard: 'Đã nhận thông báo: {{who}}.',
    waits: 'Chưa xác nhận đã biết: {{who}}. Thông báo và xác nhận đi qua mạng hoặc USB.',
    alone: 'Văn phòng không còn máy nào khác.',
    here: 'Tỉnh đã cắt máy này. Hãy gọi người quản trị.',
    refused: '{{who}} không nhận máy này nữa. Hãy gọi người quản trị.',
    first: 'Trước hết hãy cắt máy đã mất',
  },
  block: {
    effect:
      'Máy chính từ chối máy này ngay: qua mạng, qua USB, khi mở trang và khi cấp mã đăng nhập. Các máy khác của văn phòng làm vậy sau lần đồng bộ tới. Khi văn phòng kết nối với tỉnh, tỉnh tự cắt máy này.',
    limits:
      'Chặn không xóa dữ liệu đang nằm trên máy bị mất. Hãy đồng bộ các máy khác ngay, và đổi mật khẩu của những người từng đăng nhập ở máy đó.',
    submit: 'Chặn máy này',
    done: 'Đã chặn {{name}}. Hãy đồng bộ các máy khác ngay, để chúng cũng từ chối máy đó.',
    was: 'Đã chặn {{at}}',
    wasWhy: 'Đã chặn {{at}}: {{reason}}',
    revoked: 'Máy này đã bị cắt',
  },
  acts: {
    find: 'Tìm trong nhật ký',
    none: 'Chưa có việc nào.',
    nothing: 'Không có việc nào như vậy.',
    at: 'Lúc',
    act: 'Việc',
    about: 'Chi tiết đã ghi',
    by: 'Người thực hiện',
    program: 'chương trình tự ghi',
    more: 'Trang này có {{n}} việc mới nhất trong số {{total}}. Người phụ trách máy xem được tất cả bằng lệnh vungxa audit.',
    verify: 'Người phụ trách máy có thể kiểm tra nhật ký còn nguyên vẹn bằng lệnh vungxa audit.',
    console: 'dòng lệnh ({{user}})',
  },
}

export const cuttingEn: typeof cuttingVi = {
  lost: {
    find: 'Find a machine or a commune',
    none: 'No commune has joined yet, so there are no machines here.',
    nothing: 'There is no such machine.',
    machine: 'Machine',
    heardFrom: 'Last heard from',
    cut: 'Revoke…',
    title: 'Revoke {{name}}',
    effect:
      'From this moment the province takes nothing from this machine and sends it nothing. The office’s other machines refuse it too once they hear of it, over the network or by USB drive.',
    later:
      'What this machine saves from now on is kept apart at the office, under “Needs a decision”: somebody there looks at it, and saves again what is right.',
    forGood: 'This can’t be undone. If it is found, rescue its unsent work, remove its data, and add it as a new one.',
    reason: 'Reason',
    reasonHint: 'Such as: lost at the bus station on 3 December. It goes into the audit log.',
    password: 'Your password',
    submit: 'Revoke this machine',
    done: '{{machine}}, {{office}}, is revoked.',
    key: 'That machine held the office’s key. Press “Replace…” in the commune’s row under Needs attention, and don’t restore its backup.',
    was: 'Revoked {{at}} by {{by}}: {{reason}}',
    heard: 'Have heard of it: {{who}}.',
    waits: 'Not confirmed yet by: {{who}}. The notice and its confirmation travel by network or USB drive.',
    alone: 'The office has no other machine.',
    here: 'The province has revoked this machine. Call the administrator.',
    refused: '{{who}} doesn’t accept this machine any more. Call the administrator.',
    first: 'First revoke the lost machine',
  },
  block: {
    effect:
      'The main machine refuses this machine at once: over the network, on USB drives, as a visitor of its page and as a maker of sign-in codes. The office’s other machines do so after they next sync. When the office joins its province, the province revokes the machine.',
    limits:
      'Blocking doesn’t erase the data on the lost machine. Sync the other machines now, and change the passwords of everyone who has signed in on it.',
    submit: 'Block this machine',
    done: '{{name}} is blocked. Sync the other machines now, so that they refuse it too.',
    was: 'Blocked {{at}}',
    wasWhy: 'Blocked {{at}}: {{reason}}',
    revoked: 'This machine is revoked',
  },
  acts: {
    find: 'Find in the log',
    none: 'Nothing yet.',
    nothing: 'Nothing in the log matches.',
    at: 'When',
    act: 'What was done',
    about: 'Recorded detail',
    by: 'By',
    program: 'noted by the program',
    more: 'These are the newest {{n}} of {{total}}. Whoever looks after the machine can list them all with vungxa audit.',
    verify: 'Whoever looks after the machine can check with vungxa audit that the log is unaltered.',
    console: 'command line ({{user}})',
  },
}

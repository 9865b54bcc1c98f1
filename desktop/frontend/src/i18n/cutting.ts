// What is said about machines that were lost, and in the log of administration, in both languages.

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
    forGood: 'Không thể hoàn tác. Nếu tìm thấy máy, hãy xóa dữ liệu trên đó rồi thêm nó như một máy mới.',
    reason: 'Lý do',
    reasonHint: 'Ví dụ: mất ở bến xe ngày 3/12. Được ghi vào nhật ký quản trị.',
    password: 'Mật khẩu của bạn',
    submit: 'Cắt máy này',
    done: 'Đã cắt {{machine}}, {{office}}.',
    key: 'Máy đó giữ khóa của văn phòng. Hãy gửi xã một thư mời mới ở trang Mời các xã, để lập máy đầu tiên mới.',
    was: 'Bị cắt {{at}}, bởi {{by}}: {{reason}}',
    heard: 'Đã nhận thông báo: {{who}}.',
    waits: 'Chưa nhận thông báo: {{who}}. Sẽ báo ở lần kết nối hoặc chuyến USB tới.',
    alone: 'Văn phòng không còn máy nào khác.',
    here: 'Tỉnh đã cắt máy này. Hãy gọi người quản trị.',
    refused: '{{who}} không nhận máy này nữa. Hãy gọi người quản trị.',
    first: 'Trước hết hãy cắt máy đã mất',
  },
  acts: {
    find: 'Tìm trong nhật ký',
    none: 'Chưa có việc nào.',
    nothing: 'Không có việc nào như vậy.',
    at: 'Lúc',
    act: 'Việc',
    about: 'Về',
    by: 'Người làm',
    program: 'chương trình tự ghi',
    more: 'Trang này có {{n}} việc mới nhất trong số {{total}}. Lệnh vungxa audit liệt kê tất cả.',
    verify:
      'Mỗi việc được niêm phong khi ghi. Việc của văn phòng có ở mọi máy của nó và ở tỉnh. Lệnh vungxa audit kiểm lại các niêm phong.',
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
    cut: 'Cut off…',
    title: 'Cut off {{name}}',
    effect:
      'From this moment the province takes nothing from this machine and sends it nothing. The office’s other machines refuse it too once they hear of it, by a line or a stick.',
    later:
      'What this machine saves from now on is kept apart at the office, under “Needs a decision”: somebody there looks at it, and saves again what is right.',
    forGood: 'This can’t be undone. If the machine is found, remove its data and add it as a new one.',
    reason: 'Reason',
    reasonHint: 'Such as: lost at the bus station on 3 December. It goes into the log of administration.',
    password: 'Your password',
    submit: 'Cut this machine off',
    done: '{{machine}}, {{office}}, is cut off.',
    key: 'That machine held the office’s key. Send the commune a new invitation from the page Invite communes, to found a new first machine.',
    was: 'Cut off {{at}} by {{by}}: {{reason}}',
    heard: 'Have heard of it: {{who}}.',
    waits: 'Haven’t heard of it yet: {{who}}. The next line or stick tells them.',
    alone: 'The office has no other machine.',
    here: 'The province has cut this machine off. Call the administrator.',
    refused: '{{who}} doesn’t accept this machine any more. Call the administrator.',
    first: 'First cut the lost machine off',
  },
  acts: {
    find: 'Find in the log',
    none: 'Nothing yet.',
    nothing: 'There is no such act.',
    at: 'At',
    act: 'Act',
    about: 'About',
    by: 'By',
    program: 'noted by the program',
    more: 'These are the newest {{n}} of {{total}}. The command vungxa audit lists them all.',
    verify:
      'Each act is sealed when it is written. Those of an office are on all its machines, and at the province. The command vungxa audit verifies the seals.',
    console: 'command line ({{user}})',
  },
}

// The words of the inbox, in both languages.
export const inboxVi = {
  title: 'Việc cần xem',
  none: 'Không có việc nào cần xem.',
  noneOfKind: 'Không có việc nào thuộc loại này.',
  hint: 'Những việc cần cán bộ quyết định. Trong lúc chờ, không dữ liệu nào bị mất.',
  kinds: 'Loại việc',
  kind: {
    fork: 'Máy bị sao chép',
    refused: 'Không được nhận',
    edited: 'Sửa sau khi xóa',
    late: 'Sửa quá muộn',
    number: 'Trùng số',
    conflict: 'Chưa khớp nhau',
  },
  toSettle: 'Cần chọn hoặc xác nhận',
  conflict: 'hai máy cùng sửa {{fields}} và ghi khác nhau. Cả hai nội dung đều còn; hãy chọn nội dung đúng.',
  number: 'số {{number}} trùng với một hồ sơ khác. Mở một trong hai hồ sơ, xóa trống ô số rồi lưu: máy sẽ cấp số mới.',
  edited: '{{by}} đã sửa lúc {{at}}, khi chưa biết {{who}} đã xóa mục này lúc {{deletedAt}}. Mục này đang bị ẩn.',
  editedOnly: '{{by}} đã sửa lúc {{at}}, khi chưa biết mục này đã bị xóa. Mục này đang bị ẩn.',
  late: 'Lúc {{at}}, {{by}} đã sửa một mục đã bị xóa hẳn ở mọi máy. Mục đó không được tự khôi phục.',
  lateForgotten: 'Có người sửa một mục đã bị xóa hẳn ở mọi máy. Nội dung sửa không còn ở máy này, nhưng tỉnh vẫn giữ.',
  fork: 'có hai bản dữ liệu khác nhau cùng mang tên máy này, do ổ đĩa bị sao chép hoặc máy chạy lại từ bản sao lưu cũ. Phát hiện lúc {{at}}. Không dữ liệu nào bị mất: cả hai bản đều được giữ và hiển thị.',
  forkReport:
    'Hãy tắt một trong hai máy và báo người quản trị của tỉnh; máy còn lại vẫn làm việc bình thường. Phần dữ liệu khác nhau chỉ được tính là tỉnh đã nhận sau khi tỉnh quyết định.',
  forkDecided: 'Tỉnh đã chọn bản chính thức. Nếu máy đó vẫn chạy ở hai nơi, hãy báo người quản trị của tỉnh.',
  twice:
    'máy này đang được dùng ở hai nơi (máy cũ vẫn chạy sau khi khôi phục sang máy mới, hoặc ổ đĩa bị sao chép); gần nhất là lúc {{at}}. Không dữ liệu nào bị mất, nhưng hai máy liên tục làm mất kết nối của nhau.',
  twiceReport:
    'Hãy tắt hẳn một trong hai máy và báo người quản trị của tỉnh. Khi chỉ còn một máy chạy, thông báo này tự mất sau một tuần.',
  forkUnknown: 'Máy chưa rõ tên',
  refused:
    '{{by}} đã lưu lúc {{at}}, nhưng {{peer}} không nhận: {{why}} Nội dung vẫn còn trên máy này; những việc khác vẫn được gửi.',
  hidden: '{{by}} đã lưu lúc {{at}}. {{why}}',
  resend: 'Sửa và gửi lại',
  resending: 'Nội dung này chưa được nhận. Hãy xem lại, sửa nếu cần, rồi lưu để gửi lại.',
  settle: 'Xem và chọn',
  decide: 'Cần quyết định',
  choose: 'Chọn',
  decided: 'Đã lưu quyết định.',
  related: 'Xem mục liên quan: {{title}}',
  open: 'Xem',
  restore: 'Khôi phục',
  keepDeleted: 'Vẫn xóa',
  remake: 'Thêm mục mới từ nội dung này',
  dismiss: 'Đã xem, bỏ khỏi danh sách',
  dismissed: 'Đã bỏ khỏi danh sách của máy này. Nội dung đã lưu vẫn được giữ.',
  readOnly: 'Những việc này được giải quyết tại cơ quan xã, không ở trang này.',
}

export const inboxEn: typeof inboxVi = {
  title: 'Needs a decision',
  none: 'Nothing needs a decision.',
  noneOfKind: 'Nothing of this kind waits.',
  hint: 'These need an officer’s decision. No data is lost while they wait.',
  kinds: 'Kinds',
  kind: {
    fork: 'Duplicated machine',
    refused: 'Refused',
    edited: 'Edited after deletion',
    late: 'Edited too late',
    number: 'Duplicate number',
    conflict: 'Conflict',
  },
  toSettle: 'To choose or confirm',
  conflict: 'two machines changed {{fields}} in different ways. Both values are kept; choose the right one.',
  number:
    'another record has the number {{number}} too. Open one of them, empty the field of the number and save: it gets a new one.',
  edited:
    '{{by}} edited it at {{at}} without knowing that {{who}} had deleted the record at {{deletedAt}}. The record is hidden.',
  editedOnly: '{{by}} edited it at {{at}} without knowing that the record had been deleted. The record is hidden.',
  late: '{{by}} edited at {{at}} a record that all machines had deleted and cleared. The record is not created again by itself.',
  lateForgotten:
    'An edit came after all machines had deleted and cleared the record. What it said is no longer on this machine; the province keeps it.',
  fork: 'two different copies of the data bear this machine’s name, because its disk was copied or it went on from an older backup. This was noticed at {{at}}. No data is lost: both are kept and shown.',
  forkReport:
    'Switch one of the two copies of that machine off and tell the administrator of the province; the other works as before. What differs between them counts as received only once the province has decided.',
  forkDecided:
    'The province has chosen which copy is the official one. Tell the administrator of the province if that machine still runs in two places.',
  twice:
    'this machine is in use in two places (the old machine still runs after a restore on a new one, or its disk was copied); most recently at {{at}}. No data is lost, but the two machines keep disconnecting each other.',
  twiceReport:
    'Switch one of the two machines off for good and tell the administrator of the province. Once only one of them runs, this goes away by itself after a week.',
  forkUnknown: 'A machine without a known name',
  refused:
    '{{by}} saved it at {{at}}, but {{peer}} does not take it: {{why}} It is still on this machine, and everything else goes on.',
  hidden: '{{by}} saved it at {{at}}. {{why}}',
  resend: 'Correct and send again',
  resending: 'This was not accepted. Check it, correct it if needed, and save to send it again.',
  settle: 'Look and choose the value',
  decide: 'A decision is needed',
  choose: 'Choose',
  decided: 'The decision is saved.',
  related: 'Open the related record: {{title}}',
  open: 'Open',
  restore: 'Restore',
  keepDeleted: 'Keep it deleted',
  remake: 'Make a new record of this',
  dismiss: 'Seen, take it off this machine’s list',
  dismissed: 'It was taken off the list. The save itself is kept.',
  readOnly: 'These are settled at the commune office, not on this page.',
}

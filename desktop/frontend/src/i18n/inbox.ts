// The words of the inbox, in both languages.
export const inboxVi = {
  title: 'Việc cần xem',
  nothing: 'không có việc nào',
  waits: 'chờ người quyết định',
  none: 'Không có việc nào cần người xem.',
  noneOfKind: 'Không có việc nào thuộc loại này.',
  hint: 'Những chỗ mà máy không tự quyết định thay người. Không giá trị nào bị mất trong lúc chờ.',
  kinds: 'Loại việc',
  kind: {
    fork: 'Máy có hai nhật ký',
    refused: 'Bị từ chối',
    edited: 'Sửa sau khi xóa',
    late: 'Đến quá muộn',
    number: 'Trùng số',
    conflict: 'Xung đột',
  },
  conflict: 'hai nơi cùng sửa {{fields}} khi chưa thấy bản của nhau. Cả hai giá trị đều còn; cần người chọn.',
  number:
    'số {{number}} cũng là của một hồ sơ khác. Mở một trong hai hồ sơ, xóa trống ô số rồi lưu: máy sẽ cấp số mới.',
  edited: '{{by}} đã sửa lúc {{at}}, khi chưa biết {{who}} đã xóa bản ghi này lúc {{deletedAt}}. Bản ghi đang bị ẩn.',
  editedOnly: '{{by}} đã sửa lúc {{at}}, khi chưa biết bản ghi này đã bị xóa. Bản ghi đang bị ẩn.',
  late: '{{by}} đã sửa lúc {{at}} một bản ghi mà mọi máy đã xóa và đã dọn. Máy không tự lập lại bản ghi đó.',
  lateForgotten:
    'Có lần sửa đến sau khi mọi máy đã xóa và đã dọn bản ghi. Nội dung của nó không còn ở máy này; tỉnh còn giữ.',
  fork: 'hai bản nhật ký khác nhau được ghi dưới tên máy này (ổ đĩa bị sao chép, hoặc máy chạy tiếp từ bản sao lưu cũ); máy đang dùng nhận ra lúc {{at}}. Không dữ liệu nào bị mất: cả hai bản được giữ và hiển thị.',
  forkReport:
    'Hãy tắt một trong hai bản của máy đó và báo người quản trị của tỉnh; bản còn lại vẫn làm việc như thường. Phần ghi từ chỗ tách ra chưa được tính là đã nhận cho tới khi tỉnh quyết định.',
  forkDecided: 'Tỉnh đã chọn bản giữ tên nhật ký. Hãy báo người quản trị của tỉnh nếu máy đó vẫn còn chạy ở hai nơi.',
  twice:
    'máy này đang được dùng ở hai nơi (máy cũ vẫn chạy sau khi khôi phục sang máy mới, hoặc ổ đĩa bị sao chép); gần nhất là lúc {{at}}. Không dữ liệu nào bị mất, nhưng hai máy chung một khóa nên cứ làm đứt đường nối của nhau.',
  twiceReport:
    'Hãy tắt hẳn một trong hai máy và báo người quản trị của tỉnh. Khi chỉ còn một máy chạy, mục này tự mất sau một tuần.',
  forkUnknown: 'Máy chưa rõ tên',
  refused:
    '{{by}} đã lưu lúc {{at}}, nhưng {{peer}} không nhận: {{why}} Nội dung vẫn còn trên máy này; những việc khác vẫn được gửi.',
  hidden: '{{by}} đã lưu lúc {{at}}. {{why}}',
  resend: 'Sửa và gửi lại',
  resending: 'Nội dung này chưa được nhận. Xem lại, sửa nếu cần, rồi lưu: nó sẽ được gửi lại như một lần lưu mới.',
  settle: 'Xem và chọn giá trị',
  open: 'Xem bản ghi',
  restore: 'Khôi phục bản ghi',
  keepDeleted: 'Giữ việc xóa',
  remake: 'Lập bản ghi mới từ nội dung này',
  dismiss: 'Đã xem, bỏ khỏi danh sách của máy này',
  dismissed: 'Đã bỏ khỏi danh sách. Lần lưu đó vẫn được giữ.',
  readOnly: 'Những việc này được giải quyết tại cơ quan xã, không ở trang này.',
}

export const inboxEn: typeof inboxVi = {
  title: 'To look at',
  nothing: 'nothing waits',
  waits: 'for a person to settle',
  none: 'Nothing waits for a person.',
  noneOfKind: 'Nothing of this kind waits.',
  hint: 'What the program does not decide in a person’s place. No value is lost while it waits.',
  kinds: 'Kinds',
  kind: {
    fork: 'Device with two logs',
    refused: 'Refused',
    edited: 'Edited after deletion',
    late: 'Came too late',
    number: 'Equal numbers',
    conflict: 'Conflict',
  },
  conflict: 'two places changed {{fields}} before seeing each other. Both values are kept; a person has to choose.',
  number:
    'another record has the number {{number}} too. Open one of them, empty the field of the number and save: it gets a new one.',
  edited:
    '{{by}} edited it at {{at}} without knowing that {{who}} had deleted the record at {{deletedAt}}. The record is hidden.',
  editedOnly: '{{by}} edited it at {{at}} without knowing that the record had been deleted. The record is hidden.',
  late: '{{by}} edited at {{at}} a record that all devices had deleted and cleared. The record is not created again by itself.',
  lateForgotten:
    'An edit came after all devices had deleted and cleared the record. What it said is no longer on this device; the province keeps it.',
  fork: 'two different logs were written under the name of this device (its disk was copied, or it went on from an older backup); the device in use noticed it at {{at}}. No data is lost: both are kept and shown.',
  forkReport:
    'Switch one of the two copies of that device off and tell the administrator of the province; the other works as before. Nothing written past where they part counts as received until the province has decided.',
  forkDecided:
    'The province has chosen which of them keeps the log’s name. Tell the administrator of the province if that device still runs in two places.',
  twice:
    'this device is in use in two places (the old machine still runs after a restore on a new one, or its disk was copied); most lately at {{at}}. No data is lost, but the two machines have one key, and keep cutting each other’s line.',
  twiceReport:
    'Switch one of the two machines off for good and tell the administrator of the province. Once only one of them runs, this goes away by itself after a week.',
  forkUnknown: 'A device without a known name',
  refused:
    '{{by}} saved it at {{at}}, but {{peer}} does not take it: {{why}} It is still on this device, and everything else goes on.',
  hidden: '{{by}} saved it at {{at}}. {{why}}',
  resend: 'Mend and send again',
  resending: 'This was not taken. Look at it, mend it if need be, and save: it is sent again as a new save.',
  settle: 'Look and choose the value',
  open: 'Look at the record',
  restore: 'Restore the record',
  keepDeleted: 'Keep it deleted',
  remake: 'Make a new record of this',
  dismiss: 'Seen, take it off this device’s list',
  dismissed: 'It was taken off the list. The save itself is kept.',
  readOnly: 'These are settled at the commune office, not on this page.',
}

// What is said about the encryption of restricted records, in both languages.

export const restrictedVi = {
  machine: 'Máy',
  thisMachine: '{{name}} (máy này)',
  reads: 'Hồ sơ hạn chế',
  actions: 'Thao tác',
  everything: 'Đọc được, vì chưa mã hóa',
  marked: 'Đọc được',
  someKeys: 'Đã đánh dấu, còn chờ khóa của hồ sơ cũ',
  unmarked: 'Không đọc được',
  mark: 'Đánh dấu…',
  confirm: 'Cấp khóa…',
  unmark: 'Bỏ đánh dấu…',
  markTitle: 'Đánh dấu {{name}}',
  markSubmit: 'Đánh dấu máy này',
  markEffect:
    'Ai giữ máy này sẽ đọc được mọi hồ sơ hạn chế người xem, cả hồ sơ cũ. ' +
    'Ai mở được một bản sao lưu trước đây của máy cũng vậy. ' +
    'Chỉ chọn máy của lãnh đạo hoặc máy đặt trong phòng có khóa. Lãnh đạo sẽ được báo.',
  markFirst:
    'Từ đó các máy khác không đọc được những hồ sơ này nữa, và không tìm được chúng theo tên hay nội dung. Việc mã hóa không tắt lại được.',
  markProvince: 'Máy này sẽ nhận khóa của mọi hồ sơ hạn chế của xã. Hãy gọi cho lãnh đạo xã để xác nhận trước.',
  unmarkTitle: 'Bỏ đánh dấu {{name}}',
  unmarkSubmit: 'Bỏ đánh dấu',
  unmarkEffect:
    'Máy này không đọc được những gì các máy khác ghi sau khi đã đồng bộ. Những gì nó từng đọc được thì người giữ máy có thể đã chép lại. Lãnh đạo sẽ được báo.',
  off: 'Chưa đánh dấu máy nào',
  offHint:
    'Hồ sơ hạn chế người xem chỉ được ẩn trên trang. Chúng vẫn nằm trên mọi máy, nên ai giữ máy vẫn có cách đọc được.',
  lost: 'Không còn máy được đánh dấu',
  lostHint: 'Hãy đánh dấu một máy khác. Khóa của hồ sơ cũ do tỉnh cấp lại, hoặc nằm trong bản sao lưu của máy đã mất.',
  alone: 'Chỉ {{name}} giữ khóa',
  aloneHint:
    'Nếu máy đó hỏng hoặc mất mà không có bản sao lưu thì không ai đọc được các hồ sơ này nữa. Hãy sao lưu máy đó hằng ngày, và đánh dấu thêm một máy hoặc kết nối với tỉnh.',
  keysDue:
    'Máy còn chờ khóa sẽ nhận khi một máy được đánh dấu khác đồng bộ. Nếu máy giữ khóa đã mất, hãy nhờ người quản trị của tỉnh cấp khóa.',
  province: 'Máy chủ của tỉnh cũng giữ khóa, và cấp lại được khi các máy được đánh dấu bị mất.',
  noOffice: 'Không có xã nào cần cấp lại khóa. Một xã hiện ở đây khi mọi máy được đánh dấu của xã đã bị cắt.',
  exposed: '{{count}} hồ sơ hạn chế còn nội dung chưa mã hóa trên máy này',
  exposedHint: 'Một máy được đánh dấu sẽ mã hóa chúng khi đã nhận đủ hồ sơ và các tệp kèm theo.',
  waiting: 'Các máy chưa xác nhận đã xóa bản chưa mã hóa',
  waitingHint: 'Mỗi máy xóa ở lần đồng bộ tới. Máy chạy chương trình cũ chỉ xóa sau khi được cập nhật.',
  waitingLost: '{{name}} (đã mất, không nhận được lệnh)',
  waitingProgram: '{{name}} (chạy bản {{program}})',
  locked: 'Đã mã hóa: máy này không đọc được nội dung',
  lockedHint: 'Để đọc hoặc sửa, hãy làm việc trên trang của một máy được đánh dấu:',
  lockedNoKey: 'Máy này chưa nhận được khóa của hồ sơ.',
  encrypted:
    'Nội dung ghi từ nay được mã hóa cho các máy được đánh dấu và cho tỉnh. ' +
    'Nếu có máy đã lưu hồ sơ này trước khi biết về hạn chế, nội dung và tệp lúc đó có thể đã có người xem hoặc in.',
  stateOff: 'Chưa đánh dấu máy nào',
  state: '{{count}} máy được đánh dấu',
  stateProvince: '{{count}} xã cần cấp lại khóa',
}

export const restrictedEn: typeof restrictedVi = {
  machine: 'Machine',
  thisMachine: '{{name}} (this machine)',
  reads: 'Restricted records',
  actions: 'Actions',
  everything: 'Can read them, since nothing is encrypted',
  marked: 'Can read them',
  someKeys: 'Marked, and waiting for the keys of older records',
  unmarked: 'Can’t read them',
  mark: 'Mark…',
  confirm: 'Grant the keys…',
  unmark: 'Unmark…',
  markTitle: 'Mark {{name}}',
  markSubmit: 'Mark this machine',
  markEffect:
    'Whoever holds this machine will be able to read all restricted records, older ones too. ' +
    'So will whoever can open an earlier backup of it. ' +
    'Choose only a leader’s machine, or one in a locked room. The leaders will be told.',
  markFirst:
    'From then on the other machines can’t read these records, and nobody can search them by name or text. Encryption can’t be turned off again.',
  markProvince: 'This machine will get the keys to all restricted records of its commune. Call its leader first.',
  unmarkTitle: 'Unmark {{name}}',
  unmarkSubmit: 'Unmark',
  unmarkEffect:
    'This machine can’t read what the others write once they have synced. Whoever holds it may have copied what it could read before. The leaders will be told.',
  off: 'No machine is marked',
  offHint:
    'Restricted records are hidden only on the page. They lie on every machine, so whoever holds one has ways to read them.',
  lost: 'No marked machine is left',
  lostHint:
    'Mark another machine. The keys of older records come from the province, or are in the lost machine’s backup.',
  alone: 'Only {{name}} holds the key',
  aloneHint:
    'If that machine breaks or is lost without a backup, nobody can read these records again. Back it up every day, and mark a second machine or join the province.',
  keysDue:
    'A waiting machine gets its keys when another marked machine syncs. If the one that held them is lost, ask the province’s administrator to grant them.',
  province: 'The province’s server holds the keys too, and can grant them again if the marked machines are lost.',
  noOffice: 'No commune needs its keys again. One appears here once all its marked machines are revoked.',
  exposed: 'Restricted records that this machine still holds unencrypted: {{count}}',
  exposedHint: 'A marked machine encrypts them once it has received them and their files.',
  waiting: 'Machines that haven’t confirmed erasing the unencrypted version',
  waitingHint: 'Each erases it when it next syncs. One with an older program does so only after an update.',
  waitingLost: '{{name}} (lost, so no order reaches it)',
  waitingProgram: '{{name}} (runs version {{program}})',
  locked: 'Encrypted: this machine can’t read it',
  lockedHint: 'To read or change it, work on the page of a marked machine:',
  lockedNoKey: 'This machine hasn’t received the record’s key.',
  encrypted:
    'What is written here is encrypted to the marked machines and the province. ' +
    'If a machine stored this record before it knew of the restriction, somebody may have read or printed ' +
    'its text and files.',
  stateOff: 'No machine is marked',
  state: 'Marked machines: {{count}}',
  stateProvince: 'Communes that need their keys: {{count}}',
}

// What is said about an office's one recovery sheet, in both languages.
export const officeSheetVi = {
  title: 'Tờ khôi phục của văn phòng',
  moveTitle: 'Một tờ khôi phục, một mật khẩu',
  moveWhy:
    'Hiện mỗi máy có tờ khôi phục và mật khẩu riêng. Sau khi chuyển, một tờ dùng cho mọi máy, mỗi cán bộ có một mật khẩu cho các máy thường, và thêm máy chỉ cần gõ một mã. Mật khẩu và tờ riêng của các máy khác vẫn dùng được. Đã chuyển thì không quay lại được.',
  notMoved:
    'Văn phòng chưa chuyển, nên hãy giữ tờ hiện có của từng máy. Tờ nào in ra trong một lần chuyển bị gián đoạn thì không mở được gì.',
  earlier:
    'Tờ trước đó của máy này, nếu có, chỉ còn mở được các bản sao lưu cũ. Tờ riêng của máy khác vẫn mở được máy đó.',
  keepBoth: 'Chưa hủy tờ cũ. Nếu mất điện giữa chừng, hãy giữ cả hai tờ và mở lại trang này để xem tờ nào đang dùng.',
  move: 'Chuyển sang dùng chung',
  use: 'Dùng tờ này cho cả văn phòng',
  paper: 'Tờ này dùng cho mọi máy của văn phòng, nhưng chỉ được gõ trên máy chính.',
  moved: 'Văn phòng đã có tờ khôi phục chung. Hãy sao lưu lại máy này, rồi hủy tờ cũ của nó.',
  toSlips: 'Tiếp theo: in phiếu đăng nhập cho cán bộ',
  renewed: 'Đã thay tờ khôi phục. Hãy giữ tờ cũ tới khi mọi máy đã nhận tờ mới và đã sao lưu lại.',
  ofMain: 'Tờ đang dùng được in ngày {{day}}. Chỉ gõ nó trên máy chính này.',
  ofPC: 'Máy này dùng tờ của văn phòng, in ngày {{day}}. Đừng gõ tờ đó ở đây: khi cần, máy chính sẽ cấp mã mở máy này.',
  outdated:
    'Tờ của máy chính này không phải tờ mà các máy khác dùng, chẳng hạn vì máy vừa được khôi phục hoặc thay. Hãy in tờ mới.',
  visited:
    'Trang này đang được mở từ máy khác, nên không hiện và không nhận tờ khôi phục. Hãy làm ngay tại máy chính, hoặc dùng lệnh vungxa sheet ở đó.',
  machines: 'Tờ khôi phục của từng máy',
  takes: 'Tờ mở được máy',
  current: 'Tờ đang dùng',
  former: 'Tờ cũ, in ngày {{day}}',
  none: 'Chưa nhận tờ của văn phòng',
  afterSync: 'Máy tự nhận khi đã được bảo vệ, cập nhật và đồng bộ.',
  confirmThere: 'Máy đã đánh dấu: cần xác nhận ngay tại máy đó, trong Cài đặt › Khóa dữ liệu.',
  keepFormer: 'Hãy giữ tờ cũ hoặc tờ riêng của một máy cho tới khi máy đó nhận tờ đang dùng.',
  answer: 'Cấp mã mở một máy khác',
  typeSheet: 'Mã trên tờ khôi phục của văn phòng',
  byRequest: 'Mở bản sao lưu, hoặc mã lần trước không mở được?',
  request: 'Mã yêu cầu hiện trên máy đó',
  lostName: '{{name}} (đã báo mất)',
  lostWarning: 'Máy này đã được báo mất. Đừng đọc mã cho ai mà bạn không biết rõ.',
  codeOf: 'Mã mở {{name}}',
  codeHow:
    'Ở trang đăng nhập của máy đó, bấm “Quên mật khẩu?” rồi gõ mã này. Mã chỉ mở khóa máy đó, một lần. Nếu không được, hãy quay lại và gõ thêm mã yêu cầu hiện ở đó.',
  confirmWhy:
    'Máy chính đã in tờ khôi phục của văn phòng ngày {{day}}. Ai giữ tờ đó sẽ mở được cả máy này và hồ sơ hạn chế trên đó. Chỉ xác nhận khi lãnh đạo biết tờ đó đang nằm trong két. Lãnh đạo sẽ nhận được thông báo.',
  confirm: 'Cho tờ đó mở máy này',
  noSheetNeeded: 'Máy này không cần tờ khôi phục riêng, vì văn phòng đã có tờ chung.',
  recovery: {
    open: 'Quên mật khẩu?',
    never: 'Đừng gõ tờ khôi phục của văn phòng vào đây.',
    locked:
      'Dễ nhất là nhờ một đồng nghiệp đăng nhập trước. Nếu không có ai, người quản trị cấp mã cho máy này ở máy chính, trong Cài đặt › Khóa dữ liệu.',
    unlocked: 'Hãy xin người quản trị một phiếu hoặc mã đăng nhập mới ở máy chính.',
    code: 'Mã do máy chính hoặc tỉnh cấp',
    orOwn: 'Tờ riêng của máy này vẫn dùng được.',
    byProvince: 'Đây là mã của tỉnh: đặt lại cả mật khẩu của người quản trị',
    request: 'Máy chính cần mã yêu cầu?',
    requestHow: 'Máy này dùng tờ in ngày {{day}}. Hãy gõ thêm mã yêu cầu này ở máy chính.',
  },
}

export const officeSheetEn: typeof officeSheetVi = {
  title: 'The office’s recovery sheet',
  moveTitle: 'One recovery sheet and one password',
  moveWhy:
    'Each machine now has its own recovery sheet and passwords. After the move, one sheet serves all machines, each officer has one password for the ordinary PCs, and a machine is added by typing one code. Passwords and the other machines’ own sheets keep working. The move can’t be undone.',
  notMoved:
    'The office hasn’t moved, so keep each machine’s present sheet. A sheet that was printed for an interrupted move opens nothing.',
  earlier:
    'Any earlier sheet of this machine opens only older backups. Another machine’s own sheet still opens that machine.',
  keepBoth:
    'Don’t destroy the old sheet yet. If the power fails, keep both, and open this page again to see which one holds.',
  move: 'Move to one sheet',
  use: 'Use this sheet for the whole office',
  paper: 'This sheet serves all machines of the office, but is typed only on the main machine.',
  moved: 'The office has one recovery sheet now. Make a new backup of this machine, and then destroy its old sheet.',
  toSlips: 'Next: print the officers’ sign-in slips',
  renewed:
    'The recovery sheet is replaced. Keep the old one until every machine takes the new one and has a new backup.',
  ofMain: 'The current sheet was printed on {{day}}. Type it only on this main machine.',
  ofPC: 'This machine takes the office’s sheet of {{day}}. Never type that sheet here: the main machine makes a code for this one when you need it.',
  outdated:
    'This main machine’s sheet isn’t the one that the other machines take, for example because it was restored or replaced. Print a new one.',
  visited:
    'This page is open on another machine, so it neither shows nor takes the recovery sheet. Go to the main machine itself, or run vungxa sheet there.',
  machines: 'Each machine’s recovery sheet',
  takes: 'The sheet that opens it',
  current: 'The current sheet',
  former: 'A former sheet, of {{day}}',
  none: 'No sheet of the office yet',
  afterSync: 'It follows by itself once it is protected, updated and synced.',
  confirmThere: 'It is marked, so confirm the sheet at that machine itself, under Settings › Data keys.',
  keepFormer: 'Keep a machine’s former or own sheet until it takes the current one.',
  answer: 'Get a code for another machine',
  typeSheet: 'The code on the office’s recovery sheet',
  byRequest: 'Is it for a backup, or has a code failed?',
  request: 'The request that the machine shows',
  lostName: '{{name}} (reported lost)',
  lostWarning: 'This machine was reported lost. Don’t read the code out to anyone whom you don’t know.',
  codeOf: 'The code for {{name}}',
  codeHow:
    'On that machine’s sign-in page, press “Forgotten your password?” and type this code. It only unlocks that machine, and only once. If it fails, go back and add the request that is shown there.',
  confirmWhy:
    'The main machine printed a recovery sheet for the office on {{day}}. Whoever holds it could open this machine and its restricted records too. Confirm only if a leader knows that it is in the safe. The leaders will be told.',
  confirm: 'Let that sheet open this machine',
  noSheetNeeded: 'This machine needs no recovery sheet of its own, because the office has one.',
  recovery: {
    open: 'Forgotten your password?',
    never: 'Don’t type the office’s recovery sheet here.',
    locked:
      'It is easiest to have a colleague sign in first. If there is none, an administrator gets a code for this machine on the main one, under Settings › Data keys.',
    unlocked: 'Ask an administrator for a new slip or sign-in code from the main machine.',
    code: 'The code from the main machine or the province',
    orOwn: 'This machine’s own sheet still works.',
    byProvince: 'The code is the province’s: also reset the administrator’s password',
    request: 'Does the main machine need the request?',
    requestHow: 'This machine takes the sheet of {{day}}. Type this request on the main machine too.',
  },
}

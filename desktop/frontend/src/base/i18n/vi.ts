// Vietnamese words of the page. en.ts holds the same keys; a test compares them.
import { addMachineVi } from './addmachine'
import { aiVi } from './ai'
import { connectionVi } from './connection'
import { publicSideVi } from './publicSide'
import { copiesVi } from './copies'
import { firstStepsVi } from './firststeps'
import { cuttingVi } from './cutting'
import { replaceVi } from './replace'
import { privacyVi } from './privacy'
import { dispatchVi } from './dispatch'
import { numberingVi, outgoingVi } from './outgoing'
import { restrictedVi } from './restricted'
import { definitionsVi } from './definitions'
import { duplicatesVi } from './duplicates'
import { editorVi } from './editor'
import { communeListsVi } from './communeLists'
import { tourVi } from './tour'
import { relayVi } from './relay'
import { handbackVi } from './handback'
import { batchVi } from './batch'
import { draftsVi } from './drafts'
import { loadingVi } from './loading'
import { mergersVi } from './mergers'
import { scoresVi } from './scores'
import { openDataVi, postersVi } from './opendata'
import { clockVi } from './clock'
import { rollbackVi } from './rollback'
import { officeSheetVi } from './officeSheet'
import { protectionVi } from './protection'
import { accessVi, dailyVi, limitsVi } from './safety'
import { updateVi } from './update'
import { figuresVi } from './figures'
import { wordVi } from './word'
import { allowanceVi } from './allowance'
import { filesVi } from './files'
import { signaturesVi } from './signatures'
import { hamletsVi } from './hamlets'
import { pickerVi } from './picker'
import { asksVi } from './asks'
import { progressVi } from './progress'
import { roadmapVi } from './roadmap'
import { rulesVi } from './rules'
import { inboxVi } from './inbox'
import { readingVi } from './reading'
import { receptionVi } from './reception'
import { membersVi } from './members'
import { menuVi } from './menu'
import { officeVi } from './office'
import { officesVi } from './offices'
import { watchVi } from './watch'
import { papersVi } from './papers'
import { attendanceVi } from './attendance'
import { booksVi } from './books'
import { redatingVi } from './redating'
import { answersVi, cashVi, feeVi } from './counter'
import { correctionVi, refundVi } from './corrections'
import { portalVi } from './portal'
import { residentsVi } from './residents'
import { benefitsVi } from './benefits'
import { centreVi } from './centre'
import { programsVi } from './programs'
import { provinceVi } from './province'
import { registersVi } from './registers'
import { dossierVi } from './dossier'
import { listsVi } from './lists'
import { layoutVi } from './layout'
import { sheetsVi } from './sheets'
import { reliefVi } from './relief'
import { reportsVi } from './reports'
import { totalsVi } from './totals'
import { signInVi } from './signin'
import { stickVi } from './stick'
import { submitVi } from './submit'
import { todayVi } from './today'

export const vi = {
  app: {
    name: 'Vùng Xa',
    skip: 'Bỏ qua, tới nội dung chính',
    menu: 'Các mục',
    unfold: 'Mục khác',
    kpi: 'Tổng quan',
    other: 'Sổ khác',
    help: 'Hướng dẫn',
    language: 'Ngôn ngữ',
    close: 'Đóng',
    notFound: 'Không có trang này',
    notFoundHint: 'Hãy chọn một mục khác để tiếp tục.',
    reading: 'Đang tải…',
    retry: 'Thử lại',
    readOnly: 'Chỉ xem',
    broken: 'Trang gặp lỗi',
    brokenHint:
      'Dữ liệu đã lưu không bị ảnh hưởng. Tải lại trang để tiếp tục; nếu còn lỗi, hãy báo người quản trị dòng chữ sau:',
    reload: 'Tải lại trang',
  },
  role: { box: 'Máy chính của cơ quan', formerBox: 'Máy chính cũ', laptop: 'Máy cán bộ', province: 'Tỉnh' },
  header: {
    unsent: 'Chưa tới tỉnh',
    unsentNoneHint: 'Tỉnh đã nhận mọi việc lưu ở máy này.',
    unsentHint:
      'Tỉnh chưa xác nhận đã nhận những việc này, kể cả việc nhận từ máy khác. Dữ liệu vẫn nằm trên máy này và sẽ tự gửi khi có mạng.',
    oldest: 'chưa gửi lâu nhất: {{age}}',
    carriedBy: 'Đang mang đi, chưa tới nơi: {{who}}.',
    officer: 'Cán bộ',
    signOut: 'Đăng xuất',
    changeOfficer: 'Đổi người',
    lock: 'Khóa màn hình',
    setPassword: 'Đặt mật khẩu',
    changePassword: 'Đổi mật khẩu',
  },
  standing: {
    connected: 'Có mạng.',
    connectedSince: 'Có mạng.',
    down: 'Chưa nối được máy khác.',
    downSince: 'Mất mạng từ {{at}}.',
    cut: 'Đường truyền đã bị cắt.',
    cutSince: 'Đã cắt mạng từ {{at}}.',
    alone: 'Mọi việc được lưu trên máy này.',
    arrived: 'Mọi việc ở đây đã tới tỉnh.',
    waiting: '{{count}} việc đã lưu ở đây, chưa tới tỉnh.',
    oldest: 'Lâu nhất: {{age}}.',
    more: 'Xem các đường truyền của máy này',
  },
  unflushed: {
    title: 'Đừng dùng bản chương trình này cho hồ sơ thật',
    advice: 'Nó không ghi xuống đĩa ngay, nên mất điện có thể làm mất hồ sơ đã lưu. Hãy nhờ cài bản chính thức.',
  },
  damage: {
    title: 'Kho dữ liệu có {{count}} chỗ hỏng',
    known: 'Dữ liệu khác không bị ảnh hưởng. Hãy báo người quản trị; trang Máy này cho biết cần làm gì.',
    readOnly: 'Tạm thời chỉ xem được. Hãy báo người quản trị; trang Máy này cho biết cách sửa.',
  },
  checking: {
    title: 'Đang kiểm tra kho dữ liệu: {{done}} %',
    left: 'còn {{left}}/{{total}} MB; vẫn làm việc bình thường',
  },
  protection: {
    damaged: 'Tệp khóa có chỗ hỏng: hãy báo người quản trị.',
    rotating: 'Việc đổi khóa dữ liệu chưa xong.',
  },
  view: {
    kpi: 'Đang tính lại số liệu (đã xong {{done}} hồ sơ)',
    search: 'Đang lập lại mục lục tìm kiếm (đã xong {{done}} hồ sơ)',
    failed: 'Không tính lại được: hãy báo người quản trị.',
    unread: '{{count}} hồ sơ bị hỏng, không có trong số liệu.',
  },
  line: {
    connected: 'đang kết nối',
    down: 'mất kết nối',
    cut: 'đã cắt (trình diễn)',
    lost: 'máy đã bị cắt',
    refuses: 'từ chối máy này',
    lastContact: 'liên lạc lần cuối {{at}}',
    never: 'chưa liên lạc lần nào',
    reason: 'Lý do: {{why}}',
  },
  age: {
    now: 'vừa xong',
    minutes: '{{count}} phút',
    hours: '{{count}} giờ',
    days: '{{count}} ngày',
  },
  tick: {
    title: 'Tình trạng gửi',
    here: 'đã lưu tại đây',
    office: 'đã tới cơ quan',
    province: 'tỉnh đã nhận',
    covered: 'tỉnh đã chốt',
    carried: 'đang mang đi',
    carriedBy: 'Đang mang đi, chưa tới nơi: {{who}}.',
    hereHint: 'Đã lưu an toàn trên máy này. Chưa máy nào khác xác nhận đã nhận.',
    officeHint: 'Máy chính của cơ quan đã nhận. Tỉnh chưa xác nhận.',
    unjoinedHint: 'Đã lưu tại cơ quan. Cơ quan chưa kết nối với tỉnh.',
    apartHint: 'Đã lưu an toàn trên máy chính của tổ chức.',
    boxHint: 'Đã lưu an toàn trên máy này, là máy chính của cơ quan. Chưa tới tỉnh.',
    provinceHint: 'Tỉnh đã nhận và lưu.',
    coveredHint: 'Đã được đa số máy chủ của tỉnh ký xác nhận.',
    notYet: 'chưa',
    done: 'xong',
    notAtProvince: 'Đã lưu ở đây, chưa tới tỉnh',
    onTheWay: 'Đang mang đi, chưa tới tỉnh',
    notAtOffice: 'Đã lưu ở đây, chưa tới máy chính',
  },
  list: {
    total: 'Có {{total}} mục',
    new: 'Thêm mới',
    search: 'Tìm nội dung, tên, số…',
    searchShort: 'Tìm kiếm',
    filters: 'Lọc',
    clear: 'Bỏ lọc',
    any: 'Tất cả',
    from: 'từ',
    to: 'đến',
    empty: 'để trống',
    quick: 'Lọc nhanh',
    overdue: 'Quá hạn',
    conflicted: 'Có xung đột',
    flagged: 'Có cảnh báo',
    none: 'Không tìm thấy kết quả nào.',
    noneYet: 'Sổ này chưa có gì.',
    defaults: 'Mức mặc định',
    noneHint: 'Hãy bỏ bớt điều kiện lọc hoặc tìm bằng từ khác.',
    previous: 'Trang trước',
    next: 'Trang sau',
    pages: 'Chuyển trang',
    range: '{{from}}–{{to}} trên {{total}}',
    rangeOnly: '{{from}}–{{to}}',
    damaged: 'Mục này bị hỏng trên máy này và sẽ được lấy lại từ máy khác.',
    badDate: 'Chưa lọc: hãy viết ngày theo dạng nn/tt/nnnn.',
    noSuchDay: 'Chưa lọc: lịch không có ngày này.',
    noneOpen: 'Mọi việc đã xong. Chọn “Tất cả” để xem lại.',
    noneMine: 'Bạn không có việc nào chưa xong trong sổ này.',
    tabs: 'Việc đang xem',
    tab: { open: 'Chưa xong', mine: 'Giao cho tôi', all: 'Tất cả' },
    count: { urgent: '{{n}} việc khẩn', overdue: '{{n}} việc quá hạn' },
    commune: 'Xã',
    allCommunes: 'Tất cả các xã',
    handling: 'Xử lý',
    filtered: 'Đã lọc',
    sort: 'Sắp xếp theo',
    ascending: '{{field}}, tăng dần',
    descending: '{{field}}, giảm dần',
  },
  record: {
    new: 'Thêm mới: {{what}}',
    edit: 'Sửa',
    saving: 'Đang lưu…',
    done: 'Đã thực hiện: {{action}}.',
    saved: 'Đã lưu trên máy này.',
    savedLater: 'Dữ liệu sẽ tự gửi lên tỉnh khi có mạng.',
    missing: 'chưa có',
    dayKind: { label: 'Loại ngày', off: 'Ngày nghỉ', worked: 'Ngày làm bù' },
    yes: 'có',
    no: 'không',
    noNumber: 'chưa có số',
    temporary: 'mã tạm',
    temporaryHint: 'Mã do máy này đặt tạm. Số chính thức được cấp sau.',
    temporaryNew: 'Để trống để cấp tự động',
    created: 'Lưu lần đầu',
    updated: 'Sửa lần cuối',
    by: 'bởi {{who}}',
    flags: 'Cảnh báo',
    flagsHint: 'Có cảnh báo vẫn lưu được. Thông tin được giữ đúng như đã nhập.',
    about: 'Thông tin lưu',
    changedElsewhere: 'Nội dung này vừa đổi ở nơi khác trong lúc bạn đang sửa.',
    changedElsewhereHint: 'Bạn vẫn lưu được. Nếu hai nơi cùng sửa một ô, cả hai giá trị đều được giữ để chọn sau.',
    notFound: 'Không tìm thấy mục này trên máy này.',
    nothingChanged: 'Chưa có gì thay đổi để lưu.',
    untitled: '(chưa có nội dung)',
    untitledEncrypted: '(đã mã hóa)',
    untitledErased: '(đã xóa dữ liệu cá nhân)',
    moreFields: 'Thông tin khác',
    moreFilled: '(đã điền {{n}} ô)',
  },
  deleted: {
    filter: 'Đã xóa',
    order: 'Các mục đã xóa, mới nhất ở trên.',
    none: 'Không có mục nào đã xóa.',
    at: 'Xóa lúc',
    by: 'Người xóa',
    device: 'Máy',
    delete: 'Xóa',
    ask: 'Xóa mục này?',
    explain: 'Mục này sẽ không còn trong danh sách và số liệu, trên mọi máy. Lịch sử của nó vẫn được giữ.',
    until:
      'Bạn có thể khôi phục ở Lọc › Đã xóa, trong ít nhất 90 ngày và cho đến khi mọi máy và tỉnh đều đã nhận việc xóa.',
    done: 'Đã xóa.',
    doneHint: 'Nếu xóa nhầm, hãy bấm “Khôi phục”.',
    said: '{{who}} đã xóa mục này lúc {{at}} ({{device}})',
    editedSince: 'Có người đã sửa mục này khi chưa biết nó bị xóa. Mục này bị ẩn cho đến khi có người quyết định.',
    restore: 'Khôi phục',
    restoreNamed: 'Khôi phục {{title}}',
    restored: 'Đã khôi phục.',
    kept: 'Đã xác nhận xóa.',
  },
  history: {
    printed: 'Đã lập để in:',
    title: 'Lịch sử các lần lưu',
    total: 'Máy này có {{total}} lần lưu, mới nhất ở trên. Giờ ghi theo đồng hồ của máy đã lưu.',
    created: 'Thêm mới',
    restored: 'Khôi phục',
    deleted: 'Xóa',
    erased: '[nội dung đã bị xóa vĩnh viễn theo quyết định]',
    unread: '[nội dung của một sổ mà máy này chưa có]',
    attached: 'Thêm tệp',
    detached: 'Gỡ tệp',
    otherField: 'Một ô mà sổ trên máy này chưa có',
    instead: 'thay cho',
    lost: 'thay cho {{count}} giá trị không còn giữ ở máy này',
    beside: 'nơi khác ghi khác, đang chờ cán bộ chọn',
    besideChosen: 'nơi khác ghi khác cùng lúc, máy đã chọn theo quy tắc',
    hidden: {
      device: 'bị ẩn: máy đó đã bị cắt trước lần lưu này',
      officer: 'bị ẩn: quyền của cán bộ đã bị thu hồi trước lần lưu này',
      grant: 'bị ẩn: quyền làm việc này đã bị thu hồi trước lần lưu đó',
      rejected: 'bị ẩn: tỉnh đã bác bỏ',
      built_on: 'bị ẩn: dựa trên một bước mà tỉnh đã bác bỏ',
    },
    effective: 'Tỉnh đã ghi nhận; giờ được công nhận: {{at}}.',
    notBelieved: 'Giờ này ở quá xa trong tương lai nên chưa được công nhận.',
    suspect: 'Đồng hồ của máy đã chạy sai.',
    uncertain: 'ngày giờ chưa chắc đúng',
    repeated: 'Máy khác cũng đã làm bước này, nên chỉ tính một lần.',
    overruled: 'Không được giữ: đã chọn quyết định của máy khác.',
    older: 'Các lần lưu cũ hơn mà mọi máy đều đã nhận có thể đã được dọn khỏi máy này; tỉnh còn giữ đủ.',
    damaged: '{{count}} lần lưu bị hỏng trên máy này nên không hiện được. Chúng sẽ được lấy lại từ máy khác.',
    more: 'Hiện thêm {{count}} ô',
    fewer: 'Thu gọn',
    nobody: '(không có tên cán bộ)',
  },
  inbox: inboxVi,
  status: {
    move: 'Chuyển trạng thái',
    to: 'Chuyển sang',
    choose: 'Chọn trạng thái mới',
    apply: 'Chuyển',
    none: 'Không có bước tiếp theo.',
    moved: 'Đã chuyển trạng thái.',
  },
  conflict: {
    mark: 'xung đột',
    title: 'Xung đột cần người quyết định',
    explain: 'Hai nơi cùng sửa một ô khi chưa thấy bản của nhau. Cả hai giá trị vẫn còn. Hãy chọn giá trị đúng.',
    chosen: 'Hai nơi đã ghi khác nhau',
    explainChosen: 'Giá trị đang hiển thị được chọn tự động. Nếu giá trị còn lại mới đúng, hãy giữ giá trị đó.',
    shown: 'đang hiển thị',
    hidden: 'không hiển thị',
    value: 'Giá trị',
    officer: 'Cán bộ',
    at: 'Lúc',
    keep: 'Giữ giá trị này',
    keepNamed: 'Giữ giá trị {{value}} cho {{field}}',
    settled: 'Đã giữ giá trị bạn chọn.',
    emptyValue: '(để trống)',
    readOnly: 'Xung đột được giải quyết tại cơ quan xã, không ở trang này.',
  },
  source: {
    none: 'chưa có văn bản gốc',
    noneHint: 'Chưa tìm được văn bản gốc của danh mục này. Các giá trị chỉ là gợi ý, gõ giá trị khác cũng được.',
    secondary: 'theo nguồn thứ cấp',
    named: 'Nguồn: {{source}}',
  },
  table: {
    empty: 'Chưa có mục nào.',
    more: 'Hiện thêm {{n}} dòng',
    sort: 'Bấm để sắp xếp theo cột này',
    actions: 'Thao tác',
    print: 'In',
    printOrExport: 'In, Excel',
    printedAt: 'In lúc {{at}}',
  },
  form: {
    capitals: 'Viết hoa: {{name}}',
    save: 'Lưu',
    cancel: 'Hủy',
    checkFields: 'Chưa lưu được. Hãy xem lại các ô sau:',
    required: 'Cần điền ô này.',
    feeNeeded: 'Hãy ghi số tiền. Miễn phí thì ghi 0.',
    badDate: 'Viết dạng nn/tt/nnnn, ví dụ 23/11/2026.',
    noSuchDay: 'Lịch không có ngày này. Hãy xem lại ngày và tháng.',
    badDateTime: 'Viết ngày, có thể kèm giờ, ví dụ 23/11/2026 hoặc 23/11/2026 16:30.',
    badDecimal: 'Điền một số dưới một tỷ, ví dụ 1,5.',
    ambiguousNumber: 'Không rõ dấu này là hàng nghìn hay phần lẻ. Hãy viết liền như 1500, hoặc viết như 1,5.',
    tooManyPlaces: 'Tối đa 4 chữ số sau dấu phẩy.',
    badMoney: 'Điền số tiền tính bằng đồng, không có phần lẻ, ví dụ 1.500.000.',
    badInteger: 'Chỉ điền số nguyên, ví dụ 12.',
    notInList: 'Chọn một giá trị có trong danh mục.',
    tooLong: 'Dài quá {{max}} ký tự (đang là {{length}}).',
    choose: 'Chọn…',
    onePerLine: 'Mỗi dòng một mục.',
    calendar: 'Chọn trên lịch',
    dateHint: 'nn/tt/nnnn',
    dateTimeHint: 'nn/tt/nnnn gg:pp',
    leaveTitle: 'Bỏ những gì vừa nhập?',
    leave: 'Những thay đổi chưa lưu sẽ mất nếu rời trang này.',
    leaveYes: 'Bỏ thay đổi',
    leaveNo: 'Ở lại',
    kept: 'Những gì bạn đã nhập vẫn còn nguyên trên trang này.',
  },
  problem: {
    title: 'Không thực hiện được',
    notSaved: 'Chưa lưu được',
    invalid: 'Thông tin chưa hợp lệ. Hãy sửa các ô được đánh dấu rồi lưu lại.',
    not_found: 'Không tìm thấy.',
    conflict: 'Nội dung này vừa được sửa ở nơi khác. Hãy xem bản mới rồi lưu lại.',
    unauthenticated: 'Phiên làm việc đã hết. Đăng nhập lại để tiếp tục.',
    forbidden: 'Bạn không có quyền làm việc này.',
    rate_limited: 'Thử quá nhiều lần. Chờ một lát rồi thử lại.',
    read_only: 'Trang này chỉ để xem.',
    too_large: 'Nội dung quá lớn. Rút gọn rồi lưu lại.',
    unavailable: 'Máy này chưa phục vụ được. Thử lại sau ít phút; nếu còn lỗi, báo người quản trị.',
    damaged: 'Dữ liệu trên máy này có chỗ hỏng. Báo người quản trị; đừng xóa gì.',
    internal: 'Máy này gặp lỗi. Thử lại; nếu còn lỗi, báo người quản trị.',
    unreachable: 'Chương trình Vùng Xa trên máy này không trả lời. Kiểm tra chương trình còn chạy không rồi thử lại.',
    nodeLost:
      'Chương trình Vùng Xa trên máy này không trả lời. Những gì đang thấy là của lần đọc trước; trang tự nối lại.',
  },
  kpi: {
    lastHeard: 'Liên lạc lần cuối',
    neverHeard: 'chưa liên lạc lần nào',
    self: 'chính máy này',
  },
  papers: papersVi,
  portal: portalVi,
  answers: answersVi,
  fee: feeVi,
  refund: refundVi,
  correction: correctionVi,
  books: booksVi,
  redating: redatingVi,
  attendance: attendanceVi,
  cash: cashVi,
  layout: layoutVi,
  sheets: sheetsVi,
  lists: listsVi,
  stick: stickVi,
  demo: {
    title: 'Trình diễn: cắt và nối đường truyền',
    explain: 'Cắt một đường để thấy mọi việc vẫn chạy: lưu vẫn được, số chưa gửi tăng lên, rồi tự gửi khi nối lại.',
    cut: 'Cắt đường tới {{name}}',
    restore: 'Nối lại đường tới {{name}}',
    line: 'Đường tới',
    state: 'Trạng thái',
    action: 'Thao tác',
  },
  ...menuVi,
  ...registersVi,
  ...dossierVi,
  ...addMachineVi,
  ...officeVi,
  ...provinceVi,
  residents: residentsVi,
  benefits: benefitsVi,
  centre: centreVi,
  ...cuttingVi,
  ...replaceVi,
  update: updateVi,
  editor: editorVi,
  tour: tourVi,
  relay: relayVi,
  handback: handbackVi,
  batch: batchVi,
  drafts: draftsVi,
  loading: loadingVi,
  mergers: mergersVi,
  scores: scoresVi,
  ...communeListsVi,
  duplicates: duplicatesVi,
  openData: openDataVi,
  posters: postersVi,
  definitions: definitionsVi,
  protect: protectionVi,
  officeSheet: officeSheetVi,
  clock: clockVi,
  rollback: rollbackVi,
  access: accessVi,
  privacy: privacyVi,
  restricted: restrictedVi,
  outgoing: outgoingVi,
  numbering: numberingVi,
  dispatch: dispatchVi,
  daily: dailyVi,
  limits: limitsVi,
  ...membersVi,
  ...connectionVi,
  ...publicSideVi,
  ...officesVi,
  ...watchVi,
  ...todayVi,
  ...figuresVi,
  copies: copiesVi,
  firstSteps: firstStepsVi,
  reception: receptionVi,
  allowance: allowanceVi,
  files: filesVi,
  signatures: signaturesVi,
  reading: readingVi,
  word: wordVi,
  relief: reliefVi,
  reports: reportsVi,
  totals: totalsVi,
  hamlets: hamletsVi,
  picker: pickerVi,
  programs: programsVi,
  asks: asksVi,
  rules: rulesVi,
  progress: progressVi,
  roadmap: roadmapVi,
  ...signInVi,
  ai: aiVi,
  submit: submitVi,
  help: {
    title: 'Phím tắt',
    thisPage: 'Về trang này',
    contents: 'Mục lục',
    back: 'Quay lại',
    inSource: 'Tài liệu này đi kèm mã nguồn, không có trong chương trình.',
    notTyping: 'Phím chữ chỉ có tác dụng khi không gõ trong ô nhập.',
    search: 'tới ô tìm kiếm',
    new: 'thêm mới vào sổ đang xem',
    edit: 'sửa mục đang xem',
    history: 'mở, đóng lịch sử của mục đang xem',
    remove: 'xóa mục đang xem (có hỏi lại)',
    inbox: 'tới việc cần xem',
    save: 'lưu',
    cancel: 'hủy, đóng hộp thoại, về danh sách',
    select: 'chọn dòng; chọn cả khoảng; chọn cả trang',
    selected: 'tới các việc làm được với dòng đã chọn',
    rows: 'xuống, lên một dòng trong danh sách',
    open: 'mở dòng đang chọn',
    pages: 'trang trước, trang sau',
    sections: 'tới mục thứ nhất, thứ hai…',
    papers: 'đánh dấu đủ giấy tờ bắt buộc khi tiếp nhận',
    capitals: 'viết hoa họ tên trong ô đang gõ',
    accents: 'thêm dấu cho chữ trong ô đang gõ',
    help: 'mở hướng dẫn',
    ticks: 'Các tình trạng gửi',
  },
}

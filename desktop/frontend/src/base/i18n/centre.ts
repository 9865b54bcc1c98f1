// A province's way up to the centre, and the centre's own pages, in both languages.
import { aboutCommunes, reportsEn, reportsVi } from './reports'

export const centreVi = {
  provinces: 'Các tỉnh',
  records: 'Hồ sơ tỉnh gửi',
  join: {
    title: 'Trung ương',
    hint: 'Trung ương chỉ nhận những gì nêu ở trang này, và không truy cập được hồ sơ của các xã.',
    joined: 'Tỉnh đã kết nối với {{province}}.',
    joinedHow: 'Khóa, các xã và mọi hồ sơ của tỉnh giữ nguyên.',
    moved: 'Trung ương gửi mã mới?',
    movedHow: 'Máy chủ trung ương đã đổi địa chỉ: gõ mã mới.',
    about: 'Gõ hoặc quét dòng mã trên thư mời của trung ương.',
    submit: 'Kết nối với trung ương',
    working: 'Đang kết nối…',
    waiting: 'Đang chờ trung ương chấp nhận, từ {{since}}',
  },
  figures: 'Số liệu: tự gửi',
  figuresHow: 'Tổng của cả tỉnh theo ngày, tính cả hồ sơ hạn chế người xem. Không có tên người, xã, thôn hay cán bộ.',
  figuresAt: 'Số liệu tới {{at}}.',
  arrived: 'Trung ương đã nhận tất cả.',
  sending: 'Đang gửi.',
  noLine: 'Chưa kết nối được với trung ương; máy tự gửi khi có mạng.',
  counts: '{{n}} chỉ tiêu được gửi',
  waiting: 'Hồ sơ: chỉ gửi khi bạn đồng ý',
  waitingHow:
    'Chỉ những trường dưới đây, và không bao giờ của hồ sơ hạn chế người xem. Hồ sơ bị xóa hoặc bị hạn chế về sau thì tự được rút khỏi danh sách ở trung ương, nhưng lịch sử ở đó vẫn giữ những gì đã gửi.',
  standing: 'Đã gửi {{sent}}, đang chờ {{waiting}}.',
  all: 'Chọn cả {{n}} hồ sơ',
  send: 'Gửi {{n}} hồ sơ',
  again: 'đã gửi trước đây, nay có thay đổi',
  sent: 'Đã cho gửi {{n}} hồ sơ.',
  stayed: '{{n}} hồ sơ vừa thay đổi nên chưa gửi; hãy xem lại.',
  cover: {
    all: 'Số liệu của {{provinces}} tỉnh, gồm {{n}} trên {{all}} xã; số cũ nhất tính tới {{at}}.',
    directed:
      'Số liệu của {{provinces}} tỉnh, gồm {{n}} trên {{all}} xã của các tỉnh nhận chỉ đạo; số cũ nhất tính tới {{at}}.',
    none: 'Chưa có tỉnh nào gửi số liệu.',
    one: '{{n}} trên {{all}} xã, tới {{at}}',
    nothing: 'chưa gửi số liệu',
    silent: 'tỉnh đang mất liên lạc',
    silentOnes: 'Mất liên lạc: {{names}}',
    complete: 'đủ số liệu của {{n}} trên {{all}} xã đã tham gia',
    since: 'xã thiếu lâu nhất từ {{at}}',
    outdated: 'phần mềm cũ, chưa báo số xã đủ số liệu',
    outdatedOnes: '{{n}} tỉnh dùng phần mềm cũ, chưa báo số xã đủ số liệu',
    unsent: 'báo còn {{n}} lượt lưu chưa tới tỉnh',
    unread: '{{n}} hồ sơ hỏng không được tính',
    differs: 'định nghĩa chỉ số khác với trung ương',
  },
}

export const centreEn: typeof centreVi = {
  provinces: 'Provinces',
  records: 'Records sent',
  join: {
    title: 'The centre',
    hint: 'The centre gets only what this page lists. It has no access to the communes’ records.',
    joined: 'The province has joined {{province}}.',
    joinedHow: 'Its key, its communes and all records stay as they are.',
    moved: 'The centre has sent a new code?',
    movedHow: 'Its server has another address: type the new code.',
    about: 'Type or scan the code on the centre’s letter.',
    submit: 'Join the centre',
    working: 'Calling the centre…',
    waiting: 'Waiting to join the centre since {{since}}',
  },
  figures: 'Figures: sent by themselves',
  figuresHow:
    'Sums by day over the whole province, restricted records included. They name no person, commune, hamlet or officer.',
  figuresAt: 'Figures as of {{at}}.',
  arrived: 'The centre has received everything.',
  sending: 'They are on their way.',
  noLine: 'The centre can’t be reached; they are sent when there is a connection.',
  counts: 'The {{n}} counts that are sent',
  waiting: 'Records: sent only when you agree',
  waitingHow:
    'Only the fields below, and never of a restricted record. One that is deleted or restricted later leaves the centre’s list by itself, but the history there keeps what was sent.',
  standing: 'Sent: {{sent}}. Waiting: {{waiting}}.',
  all: 'Choose all ({{n}})',
  send: 'Send records ({{n}})',
  again: 'sent before, and changed since',
  sent: 'Records released: {{n}}.',
  stayed: 'Changed meanwhile and not sent: {{n}}. Look at them again.',
  cover: {
    all: 'Provinces that have sent figures: {{provinces}}, covering {{n}} of {{all}} {{all, plural(one: commune; other: communes)}}; the oldest are as of {{at}}.',
    directed:
      'Provinces that have sent figures: {{provinces}}, covering {{n}} of the {{all}} {{all, plural(one: commune; other: communes)}} in the provinces with this directive; the oldest are as of {{at}}.',
    none: 'No province has sent figures yet.',
    one: '{{n}} of {{all}} {{all, plural(one: commune; other: communes)}}, as of {{at}}',
    nothing: 'no figures yet',
    silent: 'the province is out of touch',
    silentOnes: 'Out of touch: {{names}}',
    complete: 'complete for {{n}} of {{all}} joined {{all, plural(one: commune; other: communes)}}',
    since: 'the longest gap dates from {{at}}',
    outdated: 'its earlier release doesn’t report how many are complete',
    outdatedOnes: 'provinces whose earlier release doesn’t report how many are complete: {{n}}',
    unsent: 'saves declared and not at the province: {{n}}',
    unread: 'damaged records, in no figure: {{n}}',
    differs: 'figures are defined otherwise than at the centre',
  },
}

const raisedVi = {
  reports: {
    ...aboutCommunes(reportsVi),
    remindDone: 'Đã nhắc. Lời nhắc tới tỉnh ở lần đồng bộ tới.',
  },
  rules: {
    about: 'Tỉnh nhận ở lần đồng bộ tới. Quy định chỉ được áp dụng sau khi tỉnh chuyển xuống.',
    endHint:
      'Các xã vẫn áp dụng quy định này cho tới khi tỉnh chuyển việc ngừng hoặc thu hồi xuống. Hồ sơ đã tiếp nhận vẫn giữ ngày hẹn trả.',
    replaces: 'Bản này chỉ thay bản cũ ở xã sau khi tỉnh chuyển xuống. Hồ sơ đã tiếp nhận vẫn giữ ngày hẹn trả.',
  },
  offices: {
    hint: 'tên tỉnh · mất liên lạc',
    noteHint: 'Ví dụ: bảo trì máy chủ tối thứ Bảy.',
    contractHow: { usual: 'Theo lịch mặc định: máy chủ của tỉnh kết nối cả ngày lẫn đêm.' },
    habit: 'Theo lịch mặc định',
  },
  replace: { need: 'Máy chủ của tỉnh đã bị cắt; hãy gửi thư mời mới', needNone: 'Tỉnh đã bị cắt; hãy gửi thư mời mới' },
  role: { box: 'Tỉnh', province: 'Trung ương' },
  tick: {
    province: 'trung ương đã nhận',
    covered: 'ở trung ương',
    provinceHint: 'Trung ương đã nhận và lưu.',
    coveredHint: 'Trung ương đã chốt dữ liệu này.',
  },
  figures: {
    communes: 'So sánh các tỉnh',
    commune: 'Tỉnh',
    findCommune: 'Tìm tỉnh',
    wholeProvince: 'Xem cả nước',
    missing: 'Phạm vi và thời điểm',
  },
  invite: {
    title: 'Các tỉnh',
    about:
      'Mỗi tỉnh nhận một thư in có mã riêng. Tỉnh giữ nguyên khóa, các xã và hồ sơ; số liệu từ trước cũng được gửi lên.',
    find: 'Tìm tỉnh',
    nothing: 'Không có tỉnh nào.',
    address: 'Địa chỉ để các tỉnh gọi tới máy chủ này',
    all: 'Mời {{n}} tỉnh chưa tham gia và in thư',
    waiting: '{{n}} tỉnh đang chờ chứng nhận',
    waitingHow:
      'Gõ câu mật khẩu của khóa trung ương một lần để chứng nhận tất cả. Nếu nghi không phải đúng tỉnh, hãy gọi điện hỏi trước. Trong một giờ sau đó, ai gửi yêu cầu cũng được chứng nhận ngay.',
    away: 'Khóa của trung ương không ở máy này: hãy cắm USB giữ khóa trước.',
    passphrase: 'Câu mật khẩu của khóa trung ương',
    certified: 'Đã chứng nhận {{n}} tỉnh.',
    open: 'Khóa của trung ương đang mở đến {{until}}: tỉnh nào gửi yêu cầu cũng được chứng nhận ngay.',
    lostIntro: 'Nếu máy chủ của tỉnh mất hoặc hỏng:',
    lostBackup: 'Tỉnh khôi phục máy chủ từ bản sao lưu (vungxa restore). Máy tự kết nối lại, không cần thư mời.',
    lostNew:
      'Nếu máy bị mất cắp, hãy cắt nó trước. Khi đó, hoặc khi máy không tự kết nối lại, bấm nút dưới đây để in thư có mã mới, và tỉnh gõ mã đó. Không có gì bị tính hai lần.',
  },
  settings: {
    lost: 'Máy của các tỉnh',
    lostHint: 'Cắt máy chủ bị mất cắp của một tỉnh.',
    members: 'Các máy chủ của trung ương',
    membersHint: 'Có ba máy chủ thì hỏng một máy các tỉnh vẫn gửi được. Trang này có các bước xử lý khi mất máy chủ.',
  },
  addresses: {
    behind: 'Hãy giữ địa chỉ cũ tới khi mọi tỉnh đã biết địa chỉ mới, hoặc nhờ tỉnh nhập ở Cài đặt › Trung ương.',
    older: 'Nếu kéo dài, có thể tỉnh cần cập nhật chương trình.',
  },
  lost: {
    find: 'Tìm máy hoặc tỉnh',
    none: 'Chưa có tỉnh nào tham gia, nên chưa có máy nào ở đây.',
    effect: 'Mọi máy chủ của tỉnh này cùng bị cắt, vì chúng dùng chung một khóa. Máy chỉ bị hỏng thì không cần cắt.',
    later: 'Những gì tỉnh đã gửi vẫn còn. Tỉnh và các xã vẫn làm việc như thường.',
    forGood: 'Không thể hoàn tác.',
    key: 'Hãy gửi tỉnh một thư mời mới ở trang Các tỉnh.',
    alone: 'Tỉnh không còn máy nào khác kết nối với trung ương.',
  },
}

const raisedEn: typeof raisedVi = {
  reports: {
    ...aboutCommunes(reportsEn),
    remindDone: 'The reminder reaches them with the next sync.',
  },
  rules: {
    about: 'A province gets a rule with its next sync. It applies in communes only once the province has passed it on.',
    endHint:
      'The rule holds in communes until their province passes on its end or withdrawal. Dossiers already received keep their due dates.',
    replaces:
      'This replaces the old rule in communes only once their province has passed it on. Dossiers already received keep their due dates.',
  },
  offices: {
    hint: 'a province’s name · silent',
    noteHint: 'Such as: maintenance on Saturday evenings.',
    contractHow: { usual: 'By default, a province’s server is connected day and night.' },
    habit: 'Use the default',
  },
  replace: {
    need: 'Its server was revoked; send it a new invitation',
    needNone: 'It was revoked; send it a new invitation',
  },
  role: { box: 'Province', province: 'Centre' },
  tick: {
    province: 'received by the centre',
    covered: 'at the centre',
    provinceHint: 'The centre has received and saved it.',
    coveredHint: 'The centre has confirmed it.',
  },
  figures: {
    communes: 'Provinces side by side',
    commune: 'Province',
    findCommune: 'Find a province',
    wholeProvince: 'The whole country',
    missing: 'Covers, as of',
  },
  invite: {
    title: 'Provinces',
    about:
      'Each province gets a printed letter with a code of its own. It keeps its key, communes and records; figures from before go up too.',
    find: 'Find a province',
    nothing: 'No provinces.',
    address: 'Where provinces call this server',
    all: 'Invite provinces that haven’t joined ({{n}}), and print',
    waiting: 'Provinces that wait to be certified: {{n}}',
    waitingHow:
      'Type the passphrase of the centre’s key once to certify all of them. If you doubt that it is the province, call it first. For an hour after that, whoever joins is certified at once.',
    away: 'The centre’s key isn’t on this machine: plug in the USB drive that holds it first.',
    passphrase: 'Passphrase of the centre’s key',
    certified: 'Provinces certified: {{n}}.',
    open: 'The centre’s key is open until {{until}}: whoever joins is certified at once.',
    lostIntro: 'If the province’s server is lost or broken:',
    lostBackup: 'The province restores it from a backup (vungxa restore). It connects again without a letter.',
    lostNew:
      'If it was stolen, revoke it first. Then, or if it doesn’t connect again, press the button below to print a letter with a new code, which the province types. Nothing is counted twice.',
  },
  settings: {
    lost: 'The provinces’ machines',
    lostHint: 'Revoke a province’s stolen server.',
    members: 'The centre’s servers',
    membersHint: 'With three servers, provinces go on sending when one fails. This page has the steps for a lost one.',
  },
  addresses: {
    behind:
      'Keep the old address until all provinces have learned the new one, or ask them to enter it under Settings › The centre.',
    older: 'If this lasts, the province may need a newer program.',
  },
  lost: {
    find: 'Find a machine or a province',
    none: 'No province has joined, so there is no machine here.',
    effect:
      'All servers of this province are revoked with it, because they share a key. A server that is only broken needs no revocation.',
    later: 'What the province has sent stays. It and its communes go on as always.',
    forGood: 'This can’t be undone.',
    key: 'Send the province a new invitation, on the page Provinces.',
    alone: 'The province has no other machine in the centre.',
  },
}

/** At the centre these take the place of a province's words. */
export const raised = { vi: raisedVi, en: raisedEn }

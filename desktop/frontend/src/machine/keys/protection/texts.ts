import { defineTexts } from '../../../base/i18n/catalogue'
import { protectionFirstTexts } from './texts.first'

export const protectionTexts = defineTexts({
  care: {
    slot: 'Cách mở khóa',
    kind: {
      none: 'khóa nằm cùng ổ đĩa',
      damaged: 'hỏng',
      'recovery-sheet': 'tờ khôi phục',
      'office-sheet': 'tờ khôi phục của văn phòng',
      'shared-passwords': 'mật khẩu chung và phiếu',
      province: 'khóa của tỉnh',
    },
    keysHow: 'Để đổi khóa, chạy lệnh vungxa keys trên máy này.',
  },
  protect: {
    demoHow:
      'Đây là bản dùng thử. Để làm việc thật, hãy cài chương trình theo mục Hướng dẫn và bắt đầu với dữ liệu mới.',
    what: 'Sau khi bật bảo vệ, mỗi lần bật máy phải có mật khẩu của một cán bộ mới mở được dữ liệu. Bạn cần máy in hoặc giấy bút để ghi tờ khôi phục. Đã bật thì không tắt được.',
    needless: 'Dữ liệu giả không cần bảo vệ',
    access: {
      own: 'Bạn chưa có mật khẩu ở máy này',
      setOwn: 'Đặt mật khẩu',
      bySlip: 'Chưa có mật khẩu hay phiếu đăng nhập',
      print: 'In phiếu cho họ',
      atMain: 'Hãy in phiếu cho họ ở máy chính, trong Cài đặt › Khóa dữ liệu hoặc Cán bộ, rồi chờ máy này đồng bộ.',
      slips: 'Phiếu đăng nhập',
      slipsLater: 'Phiếu dùng được ở mỗi máy sau khi máy đó được bảo vệ.',
      byCode: 'Cần đăng nhập và đặt mật khẩu ở máy này',
      giveCodes: 'Cấp mã đăng nhập cho họ, hoặc ghi nhận người đã nghỉ',
    },
    key: {
      box: 'Hộp cần khóa để tự khởi động',
      boxHow: 'Hãy chọn số 4 trên màn hình của hộp. Hoặc dừng chương trình rồi chạy một trong hai lệnh:',
      server: 'Máy chủ cần khóa để tự khởi động',
      serverHow: 'Hãy dừng dịch vụ rồi chạy lệnh sau. Lệnh tạo khóa đó và bật bảo vệ.',
    },
    pause:
      'Máy sẽ mã hóa lại toàn bộ dữ liệu, và mọi người phải chờ tới khi xong. Mất điện giữa chừng không làm mất gì. Có thể bạn sẽ phải đăng nhập lại.',
    converted: 'Máy này đã được bảo vệ.',
    oldBackups:
      'Các bản sao lưu làm trước lúc này vẫn chưa được bảo vệ: hãy sao lưu lại rồi hủy bản cũ. Mỗi máy khác của cơ quan cũng cần bật bảo vệ.',
    failed: 'Chưa bật được bảo vệ. Dữ liệu vẫn nguyên; tờ khôi phục vừa in không dùng được.',
    sheetOf: 'Tờ đang dùng được in ngày {{day}}.',
    noSheet: 'Máy này không có tờ khôi phục',
    provinceToo: 'Nếu mất tờ này, tỉnh cũng mở giúp được.',
    renew: 'In tờ khôi phục mới',
    replaceSheet: 'Thay tờ cũ bằng tờ này',
    renewed: 'Đã thay tờ khôi phục. Hãy sao lưu lại, rồi hủy tờ cũ.',
    holders: {
      title: 'Cán bộ mở được máy này',
      officer: 'Cán bộ',
      unlocks: 'Mở máy bằng mật khẩu',
      yes: 'Được',
      afterSignIn: 'Được sau lần đăng nhập tới',
      full: 'Chưa, vì đã đủ số người',
      howAtProvince: 'Chỉ người quản trị đã đặt mật khẩu ở máy chủ này mới mở được máy, tối đa {{max}} người.',
      how: 'Tối đa {{max}} cán bộ đã đặt mật khẩu ở máy này mở được máy. Người khác nhờ đồng nghiệp mở trước.',
    },
    province: {
      title: 'Bảo vệ ở các xã',
      count: '{{n}} trên {{all}} xã đã bảo vệ mọi máy.',
    },
    answer: {
      title: 'Mở khóa giúp một xã',
      when: 'Dùng khi xã quên hết mật khẩu và mất cả tờ khôi phục. Trang đăng nhập của máy đó hiện mã yêu cầu.',
      request: 'Mã yêu cầu của xã',
      submit: 'Tạo mã khôi phục',
      callBack:
        'Mã dưới đây mở được máy này. Kẻ lấy cắp máy cũng có thể xin mã: hãy gọi lại cho lãnh đạo xã theo số đã biết rồi mới đọc.',
      revoked: 'Máy này đã được báo mất. Chỉ đọc mã khi lãnh đạo xã xác nhận chính họ đang giữ máy hoặc bản sao lưu.',
    },
  },
  officeSheet: {
    title: 'Tờ khôi phục của văn phòng',
    moveTitle: 'Một tờ khôi phục, một mật khẩu',
    moveWhy:
      'Hiện mỗi máy có tờ khôi phục và mật khẩu riêng. Sau khi chuyển, một tờ dùng cho mọi máy, mỗi cán bộ có một mật khẩu cho các máy thường, và thêm máy chỉ cần gõ một mã. Mật khẩu và tờ riêng của các máy khác vẫn dùng được. Đã chuyển thì không quay lại được.',
    notMoved:
      'Văn phòng chưa chuyển sang dùng chung, nên hãy giữ tờ hiện có của từng máy. Tờ đã in trong lần chuyển dở dang không có giá trị.',
    earlier:
      'Tờ trước đó của máy này, nếu có, chỉ còn mở được các bản sao lưu cũ. Tờ riêng của máy khác vẫn mở được máy đó.',
    keepBoth: 'Chưa hủy tờ cũ. Nếu mất điện giữa chừng, hãy giữ cả hai tờ và mở lại trang này để xem tờ nào đang dùng.',
    move: 'Chuyển sang dùng chung',
    use: 'Dùng tờ này cho cả văn phòng',
    moved: 'Văn phòng đã có tờ khôi phục chung. Hãy sao lưu lại máy này, rồi hủy tờ cũ của máy.',
    toSlips: 'Tiếp theo: in phiếu đăng nhập cho cán bộ',
    renewed: 'Đã thay tờ khôi phục. Hãy giữ tờ cũ tới khi mọi máy đã nhận tờ mới và đã sao lưu lại.',
    ofMain: 'Tờ đang dùng được in ngày {{day}}. Chỉ gõ mã của tờ đó trên máy chính này.',
    ofPC: 'Máy này dùng tờ của văn phòng, in ngày {{day}}. Đừng gõ tờ đó ở đây: khi cần, máy chính sẽ cấp mã mở máy này.',
    outdated:
      'Máy chính và các máy khác đang dùng hai tờ khác nhau, có thể do máy chính vừa được khôi phục hoặc thay. Hãy in tờ mới.',
    machines: 'Tờ khôi phục của từng máy',
    takes: 'Tờ mở được máy',
    current: 'Tờ đang dùng',
    former: 'Tờ cũ, in ngày {{day}}',
    none: 'Chưa nhận tờ của văn phòng',
    afterSync: 'Máy tự nhận khi đã được bảo vệ, cập nhật và đồng bộ.',
    confirmThere: 'Máy được đọc hồ sơ hạn chế: cần xác nhận ngay tại máy đó, trong Cài đặt › Khóa dữ liệu.',
    keepFormer: 'Máy nào chưa nhận tờ đang dùng thì vẫn phải giữ tờ cũ hoặc tờ riêng của máy đó.',
    answer: 'Cấp mã mở một máy khác',
    typeSheet: 'Mã trên tờ khôi phục của văn phòng',
    byRequest: 'Mở bản sao lưu, hoặc mã lần trước không mở được?',
    request: 'Mã yêu cầu hiện trên máy đó',
    lostName: '{{name}} (đã báo mất)',
    lostWarning: 'Máy này đã được báo mất. Chỉ đọc mã cho người bạn biết rõ.',
    codeOf: 'Mã mở {{name}}',
    codeHow:
      'Ở trang đăng nhập của máy đó, bấm “Quên mật khẩu?” rồi gõ mã này. Mã chỉ dùng được một lần, để mở khóa máy đó. Nếu không được, hãy quay lại và gõ thêm mã yêu cầu hiện ở đó.',
    confirmWhy:
      'Máy chính đã in tờ khôi phục của văn phòng ngày {{day}}. Ai giữ tờ đó sẽ mở được cả máy này và hồ sơ hạn chế trên đó. Chỉ xác nhận khi lãnh đạo biết tờ đó đang nằm trong két. Lãnh đạo sẽ nhận được thông báo.',
    confirm: 'Cho tờ đó mở máy này',
    noSheetNeeded: 'Máy này không cần tờ khôi phục riêng, vì văn phòng đã có tờ chung.',
  },
  slips: { unlock: 'Mọi cán bộ có mật khẩu chung hoặc phiếu chưa dùng đều mở được máy này.' },
}).including(protectionFirstTexts)

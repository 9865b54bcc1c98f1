import { defineTexts } from '../../../base/i18n/catalogue'

export const signInTexts = defineTexts({
  enter: {
    arriving: 'Đang nhận dữ liệu của văn phòng: {{percent}} %',
    arrivingHow:
      'Hãy để máy chính bật, hoặc cắm USB mang từ đó về. Bạn có thể đăng nhập bằng mật khẩu chung, phiếu hoặc mã do máy chính cấp và làm việc ngay.',
  },
  settings: {
    signin: 'Mật khẩu và đăng nhập',
    signinHint: 'Khi nào màn hình tự khóa, ai đã có mật khẩu ở máy này, và xác thực hai bước.',
  },
  block: { revoked: 'Máy này đã bị cắt khỏi hệ thống' },
  replace: {
    trapped: 'Để văn phòng làm việc lại và không mất việc chưa gửi:',
    trappedPC: 'Đây không phải máy chính. Hãy lấy những việc chưa gửi ra, rồi thêm lại máy này như một máy mới:',
  },
  signIn: {
    title: 'Đăng nhập',
    officer: 'Cán bộ',
    name: 'Họ tên hoặc tên đăng nhập',
    password: 'Mật khẩu',
    submit: 'Đăng nhập',
    working: 'Đang đăng nhập…',
    withCode: 'Đang đăng nhập bằng mã…',
    codeFailed: 'Mã không đúng hoặc đã hết hạn. Hãy xin người quản trị mã mới hoặc đăng nhập bằng mật khẩu.',
    failed: 'Chưa đăng nhập được',
    expired: 'Phiên làm việc đã hết. Đăng nhập lại để tiếp tục.',
    expiredKeep:
      'Phiên làm việc đã hết. Đăng nhập lại để tiếp tục; những gì đang nhập dở vẫn còn nếu cùng một cán bộ đăng nhập lại.',
    noOfficers: 'Máy này chưa có cán bộ nào. Hãy mở đường dẫn đăng nhập mà chương trình hiện khi khởi động.',
    hint: 'Chưa có hoặc quên mật khẩu? Hãy hỏi người quản trị. Mã trên phiếu thì gõ vào ô Mật khẩu; mã đăng nhập thì gõ vào ô dưới đây.',
    hintKeep:
      'Quên mật khẩu? Xin người quản trị mã hoặc đường dẫn đăng nhập rồi dán vào ô dưới đây. Đừng mở đường dẫn trong thẻ này, kẻo mất nội dung đang nhập dở.',
    codeLabel: 'Mã hoặc đường dẫn đăng nhập',
    useCode: 'Dùng mã',
    signedOut: 'Đã đăng xuất.',
    locked: 'Màn hình đã khóa.',
    lockedKeep: 'Màn hình đã khóa. Những gì đang nhập dở vẫn còn.',
  },
  password: {
    offerTitle: 'Đặt mật khẩu để lần sau đăng nhập',
    offer: 'Đặt mật khẩu để lần sau không cần mã.',
    changeTitle: 'Đổi mật khẩu',
    current: 'Mật khẩu hiện tại',
    next: 'Mật khẩu mới',
    again: 'Nhập lại mật khẩu mới',
    rule: 'Ít nhất {{min}} ký tự. Nên dùng một câu dễ nhớ.',
    short: 'Cần ít nhất {{min}} ký tự.',
    different: 'Hai lần nhập không giống nhau.',
    save: 'Đặt mật khẩu',
    later: 'Để sau',
    done: 'Đã đặt mật khẩu.',
  },
  steps: {
    password: 'Đặt mật khẩu',
    passwordByCode: 'Bạn vào bằng mã một lần. Hãy đặt mật khẩu trước khi làm việc.',
    passwordCommon: 'Mật khẩu hiện tại quá dễ đoán. Hãy đặt mật khẩu khác trước khi làm việc.',
    passwordBySlip: 'Hãy đặt mật khẩu chung của bạn, để dùng ở mọi máy thường của văn phòng sau khi đồng bộ.',
    passwordReused:
      'Máy này cần mật khẩu riêng, nhưng bạn đang dùng trùng với mật khẩu chung. Hãy đặt mật khẩu khác cho máy này. Mật khẩu chung vẫn giữ nguyên.',
    second_factor: 'Xác thực hai bước',
    enrol: 'Bật xác thực hai bước',
  },
  secondPassword: {
    onlyHere: 'Mật khẩu này chỉ dùng ở máy này. Ở máy khác, kể cả máy xách tay, bạn cần mật khẩu thứ hai.',
    how: {
      officer: 'Nếu chưa có, hãy xin người quản trị phiếu hoặc mã đăng nhập.',
      administrator: 'Nếu chưa có, hãy lấy phiếu hoặc mã đăng nhập ở Cài đặt › Cán bộ.',
    },
    own: {
      officer:
        'Để mở khóa máy chính hoặc dùng máy được đọc hồ sơ hạn chế, bạn cần mật khẩu riêng, khác mật khẩu này. Nếu cần, hãy xin người quản trị mã đăng nhập của máy đó.',
      administrator:
        'Để đăng nhập ở máy chính hoặc máy được đọc hồ sơ hạn chế, bạn cần mật khẩu riêng, khác mật khẩu này. Nếu chưa có, hãy xin mã đăng nhập cấp từ máy chính.',
    },
    lacking: 'Bạn chưa đặt mật khẩu chung để dùng ở máy khác',
    slip: {
      officer: 'Hãy xin người quản trị phiếu đăng nhập và dùng ngay ở máy đó, phòng khi có việc gấp.',
      administrator: 'Hãy in phiếu ở Cài đặt › Cán bộ của máy chính và dùng ngay ở máy kia, phòng khi có việc gấp.',
    },
  },
  whichPassword: {
    shared: 'Bạn đang đổi mật khẩu chung cho các máy thường. Máy nào chưa đồng bộ thì vẫn dùng mật khẩu cũ.',
    own: 'Bạn đang đổi mật khẩu riêng của máy này. Mật khẩu này phải khác mật khẩu chung của bạn.',
    drafts:
      'Bản nháp phản ánh, đơn thư, nhiệm vụ và văn bản đi của bạn ở các máy khác được mã hóa bằng mật khẩu hiện tại, nên sẽ không mở được sau khi đổi. Hãy làm xong các bản nháp đó trước. Bản nháp ở máy này vẫn còn.',
    ownAtPC:
      'Bạn đang đổi mật khẩu riêng của máy này. Muốn đặt hay đổi mật khẩu chung, hãy đăng nhập bằng phiếu hoặc bằng mật khẩu chung.',
    several:
      'Mật khẩu chung đã được đổi ở nhiều máy chưa đồng bộ với nhau, nên hiện có {{count}} mật khẩu cùng dùng được. Hãy đổi lần nữa để chỉ còn một.',
    behind:
      'Các máy sau có thể vẫn nhận một mật khẩu cũ của bạn: {{names}}. Hãy cho máy đó đồng bộ rồi đăng nhập ở đó bằng mật khẩu chung. Nếu không được, hãy nhờ người quản trị cập nhật và bật bảo vệ cho máy.',
  },
  factor: {
    code: 'Mã trong ứng dụng, hoặc mã dự phòng',
    lost: 'Mất điện thoại? Hãy gõ một mã dự phòng đã in. Nếu mất cả mã, hãy xin người quản trị khác một mã đăng nhập, hoặc dùng tờ khôi phục.',
    why: 'Ngoài mật khẩu, người quản trị cần mã từ một ứng dụng xác thực trên điện thoại. Nếu chưa có, hãy cài trước. Ứng dụng dùng được cả khi mất mạng.',
    whyAgain: 'Khi làm xong, mã của điện thoại cũ và các mã dự phòng cũ sẽ không dùng được nữa.',
    scan: 'Trong ứng dụng xác thực, hãy quét hình này hoặc gõ dãy chữ bên cạnh.',
    picture: 'Mã QR cho ứng dụng xác thực',
    appCode: 'Sáu chữ số mà ứng dụng đang hiện',
    printed:
      'Mã dự phòng, cấp ở {{machine}}. Mỗi mã dùng được một lần khi không có điện thoại. Đừng cất chung với điện thoại. Các mã chỉ hiện lần này.',
    print: 'In',
    kept: 'Tôi đã in hoặc chép lại các mã này',
    next: 'Tiếp tục',
  },
  notices: { title: 'Thông báo chưa đọc', read_one: 'Đã đọc', read_other: 'Đã đọc ({{count}})' },
  signInRules: {
    state: 'Tự khóa sau {{minutes}} phút',
    off: 'Máy này chưa được bảo vệ nên chưa áp dụng các quy định dưới đây.',
    protect: 'Bảo vệ máy',
    change: 'Đổi',
    idleTitle: 'Tự khóa màn hình',
    idle: 'Số phút không thao tác',
    idleHint: 'Áp dụng cho mọi máy đã được bảo vệ của cơ quan. Nội dung đang nhập dở vẫn còn sau khi đăng nhập lại.',
    idleRange: 'Hãy nhập một số từ {{min}} đến {{max}}.',
    saved: 'Đã lưu.',
    passwords: 'Mật khẩu ở máy này',
    allHavePassword: 'Mọi cán bộ đều đã đặt mật khẩu.',
    withoutPassword: '{{n}} cán bộ chưa đặt mật khẩu',
    needCode: 'Họ cần phiếu hoặc mã đăng nhập để làm việc ở máy này.',
    toCodes: 'Cấp mã ở trang Cán bộ',
    printedLeft_one: 'Bạn còn {{count}} mã dự phòng cho máy chủ này.',
    printedLeft_other: 'Bạn còn {{count}} mã dự phòng cho máy chủ này.',
    withoutFactor: 'Sẽ phải thiết lập ở lần đăng nhập tới: {{names}}.',
    stale: 'Máy chủ đã trở lại bản dữ liệu cũ, nên các mã dự phòng đã dùng có thể lại có hiệu lực.',
    renewStale: 'Lấy mã dự phòng mới',
    renew: 'Đổi điện thoại hoặc lấy mã dự phòng mới',
  },
})

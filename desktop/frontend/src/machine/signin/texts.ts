import { defineTexts } from '../../base/i18n/catalogue'

export const signInTexts = defineTexts({
  enter: {
    arriving: 'Đang nhận hồ sơ của văn phòng: {{percent}} %',
    arrivingHow:
      'Hãy để máy chính bật, hoặc cắm USB mang từ đó về. Bạn có thể đăng nhập bằng mật khẩu chung, phiếu hoặc mã do máy chính cấp và làm việc ngay.',
  },
  settings: {
    signin: 'Mật khẩu và đăng nhập',
    signinHint: 'Khi nào màn hình tự khóa, ai đã có mật khẩu ở máy này, và xác thực hai bước.',
  },
  block: { revoked: 'Máy này đã bị cắt' },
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
    passwordBySlip:
      'Hãy đặt mật khẩu chung của bạn. Nó dùng được ở mọi máy thường của văn phòng, sau khi máy đó đồng bộ. Nếu bạn có mật khẩu riêng ở máy chính hay máy đã đánh dấu, hãy chọn mật khẩu khác với mật khẩu đó.',
    passwordReused:
      'Mật khẩu của bạn ở máy này trùng với mật khẩu chung, mà máy này cần một mật khẩu riêng. Hãy đặt mật khẩu khác cho máy này. Mật khẩu chung vẫn giữ nguyên.',
    second_factor: 'Xác thực hai bước',
    enrol: 'Bật xác thực hai bước',
  },
  whichPassword: {
    shared: 'Bạn đang đổi mật khẩu chung cho các máy thường. Mỗi máy vẫn nhận mật khẩu cũ cho tới khi nó đồng bộ.',
    own: 'Bạn đang đổi mật khẩu riêng của máy này. Nó phải khác mật khẩu chung của bạn.',
    drafts:
      'Bản nháp phản ánh, đơn thư, nhiệm vụ và văn bản đi của bạn ở các máy khác được mã hóa bằng mật khẩu hiện tại, nên sẽ không mở được sau khi đổi. Hãy làm xong chúng trước. Bản nháp ở máy này vẫn còn.',
    ownAtPC:
      'Bạn đang đổi mật khẩu riêng của máy này. Muốn đặt hay đổi mật khẩu chung, hãy đăng nhập bằng phiếu hoặc bằng mật khẩu chung.',
    several:
      'Mật khẩu chung đã được đổi ở nhiều máy khi chúng chưa đồng bộ, nên hiện có {{count}} mật khẩu cùng dùng được. Hãy đổi lần nữa để chỉ còn một.',
    behind:
      'Các máy sau có thể vẫn nhận một mật khẩu cũ của bạn: {{names}}. Máy đó chưa đồng bộ, chưa được cập nhật hay bảo vệ, hoặc bạn chưa dùng mật khẩu chung ở đó.',
  },
  factor: {
    code: 'Mã trong ứng dụng, hoặc mã dự phòng',
    lost: 'Mất điện thoại? Hãy gõ một mã dự phòng đã in. Nếu mất cả mã, hãy xin người quản trị khác một mã đăng nhập, hoặc dùng tờ khôi phục.',
    why: 'Ngoài mật khẩu, người quản trị cần mã từ một ứng dụng xác thực trên điện thoại. Hãy cài một ứng dụng như vậy; ứng dụng không cần mạng.',
    whyAgain: 'Khi làm xong, mã của điện thoại cũ và các mã dự phòng cũ sẽ không dùng được nữa.',
    scan: 'Trong ứng dụng xác thực, hãy quét hình này hoặc gõ dãy chữ bên cạnh.',
    picture: 'Mã QR cho ứng dụng xác thực',
    appCode: 'Sáu chữ số mà ứng dụng đang hiện',
    printed:
      'Mã dự phòng, cấp ở {{machine}}. Mỗi mã thay được điện thoại một lần. Hãy cất riêng, xa điện thoại; các mã chỉ hiện lần này.',
    print: 'In',
    kept: 'Tôi đã in hoặc chép lại các mã này',
    next: 'Tiếp tục',
  },
  notices: { title: 'Thông báo chưa đọc', read_one: 'Đã đọc', read_other: 'Đã đọc ({{count}})' },
  signInRules: {
    state: 'Tự khóa sau {{minutes}} phút',
    stateOff: 'Chưa bắt buộc mật khẩu',
    off: 'Máy này chưa được bảo vệ nên chưa áp dụng các quy định dưới đây. Xem mục Khóa dữ liệu.',
    idleTitle: 'Tự khóa màn hình',
    idle: 'Số phút không thao tác',
    idleHint: 'Áp dụng cho mọi máy đã được bảo vệ của cơ quan. Nội dung đang nhập dở vẫn còn sau khi đăng nhập lại.',
    idleRange: 'Hãy nhập một số từ {{min}} đến {{max}}.',
    saved: 'Đã lưu.',
    passwords: 'Mật khẩu ở máy này',
    allHavePassword: 'Mọi cán bộ đều đã đặt mật khẩu.',
    withoutPassword: 'Chưa đặt mật khẩu, nên cần phiếu hoặc mã đăng nhập nếu làm việc ở máy này: {{names}}.',
    printedLeft_one: 'Bạn còn {{count}} mã dự phòng cho máy chủ này.',
    printedLeft_other: 'Bạn còn {{count}} mã dự phòng cho máy chủ này.',
    withoutFactor: 'Sẽ phải thiết lập ở lần đăng nhập tới: {{names}}.',
    stale: 'Máy chủ đã lùi về trạng thái cũ, nên mã dự phòng mà bạn đã dùng có thể lại dùng được.',
    renewStale: 'Lấy mã dự phòng mới',
    renew: 'Đổi điện thoại hoặc lấy mã dự phòng mới',
  },
})

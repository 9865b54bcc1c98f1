import { defineTexts } from '../../base/i18n/catalogue'
import { provinceFirstTexts } from './texts.first'

export const provinceTexts = defineTexts({
  invite: {
    about:
      'Mỗi xã nhận một thư in có mã riêng. Xã giữ nguyên máy, tên và hồ sơ; những gì đã lưu từ trước cũng được gửi lên tỉnh.',
    state: {
      uninvited: 'chưa mời',
      invited: 'đã mời, mã dùng đến {{until}}',
      old: 'mã đã hết hạn {{until}}',
      waits: 'chờ chứng nhận, từ máy “{{machine}}”',
      joined: 'đã tham gia từ {{joined}}',
      'invited-anew': 'đã tham gia từ {{joined}}; mã mới dùng đến {{until}}',
    },
    count: {
      all: 'Tất cả',
      uninvited: 'Chưa mời',
      invited: 'Đã mời',
      old: 'Mã hết hạn',
      waits: 'Chờ chứng nhận',
      joined: 'Đã tham gia',
      forgotten: 'Chờ nhận lại',
    },
    forgotten: 'chờ được nhận lại sau khi khôi phục máy chủ',
    review: 'Xem để nhận lại',
    find: 'Tìm xã',
    nothing: 'Không có xã nào.',
    address: 'Địa chỉ để các xã kết nối tới máy chủ này',
    addressHint: 'Nên dùng tên miền; in trên thư.',
    days: 'Mã dùng trong',
    unit: 'ngày',
    all: 'Mời {{n}} xã chưa tham gia và in thư',
    print: 'In lại {{n}} thư còn hạn',
    one: 'Mời',
    again: 'Mã mới',
    refuse: 'Từ chối, gửi mã mới',
    letter: 'In thư',
    file: 'Lưu tệp',
    lost: 'Máy hỏng hoặc mất…',
    copied: 'Có máy khác dùng lại mã này {{n}} lần: mã có thể đã bị chép.',
    firewall: 'Tường lửa phải mở các cổng: {{ports}}.',
    thinPort: 'Không bắt buộc: mở {{port}} để các xã có đường truyền chậm đồng bộ nhanh hơn.',
    waiting: '{{n}} văn phòng đang chờ chứng nhận',
    requests: 'USB đang cắm có {{n}} yêu cầu tham gia',
    waitingHow:
      'Gõ câu mật khẩu của khóa tỉnh một lần để chứng nhận tất cả. Nếu nghi không phải đúng xã, hãy gọi điện hỏi trước. Trong một giờ sau đó, ai gửi yêu cầu cũng được chứng nhận ngay.',
    away: 'Khóa của tỉnh không ở máy này: hãy cắm USB giữ khóa trước.',
    passphrase: 'Câu mật khẩu của khóa tỉnh',
    certify: 'Chứng nhận',
    admission: {
      on: {
        state: 'Nơi được mời tham gia ngay bằng mã trên thư. Chỉ nơi tham gia lần thứ hai mới phải chờ chứng nhận.',
        change: 'Tắt tự tiếp nhận',
        effect: 'Khóa tiếp nhận sẽ bị thu hồi. Nơi đã tham gia vẫn giữ nguyên; nơi mới sẽ chờ bạn chứng nhận.',
      },
      off: {
        state: 'Nơi nào gửi yêu cầu tham gia cũng phải chờ bạn chứng nhận.',
        change: 'Bật tự tiếp nhận',
        effect:
          'Nơi tham gia lần đầu và có thư mời còn hạn sẽ được tiếp nhận ngay, không cần bạn duyệt. Ai có thư cũng dùng được mã trong đó, nên hãy gửi thư như gửi tài liệu mật.',
      },
      heldHow:
        'Máy chủ đã lùi về trạng thái cũ, nên thư mời của họ có thể đã được dùng. Hãy gọi hỏi từng nơi có đúng máy của họ không, rồi gõ câu mật khẩu để chứng nhận tất cả.',
      waitingHow:
        'Nơi tham gia lần thứ hai cần người chứng nhận. Hãy gọi điện hỏi cho chắc, rồi gõ câu mật khẩu một lần để chứng nhận tất cả.',
    },
    certified: 'Đã chứng nhận {{n}} văn phòng.',
    answers: 'Đã ghi {{n}} câu trả lời lên USB: hãy gửi USB về xã.',
    open: 'Khóa của tỉnh đang mở đến {{until}}: xã có mã mời được chứng nhận ngay. Sau đó, xã phải chờ bạn chứng nhận.',
    lostTitle: 'Thay máy đã mất của {{name}}',
    lostIntro: 'Máy chính của văn phòng giữ khóa của văn phòng. Nếu nó mất hoặc hỏng:',
    lostBackup:
      'Xã còn bản sao lưu: khôi phục vào máy mới (vungxa restore). Khóa trở lại cùng bản sao lưu, không cần mã mới. Nếu bản sao lưu có từ trước khi kết nối với tỉnh, xã gõ lại mã cũ.',
    lostNew:
      'Không còn bản sao lưu: bấm nút dưới đây để in thư có mã mới. Trên máy mới, xã lập lại văn phòng của mình rồi gõ mã đó. Tỉnh chứng nhận khóa mới, và mọi hồ sơ đã tới tỉnh tự về máy.',
    lostStill: 'Mã mới không chặn máy cũ.',
    lostMake: 'Tạo mã mới và in thư',
  },
  lost: {
    find: 'Tìm máy hoặc xã',
    none: 'Chưa có xã nào tham gia, nên chưa có máy nào ở đây.',
    nothing: 'Không tìm thấy máy nào.',
    machine: 'Máy',
    certified: 'chứng nhận lúc {{at}}',
    heardFrom: 'Kết nối lần cuối',
    cut: 'Cắt máy…',
    title: 'Cắt {{name}}',
    effect:
      'Tỉnh không nhận và không gửi gì cho máy này nữa, ngay từ lúc bấm. Các máy khác của văn phòng cũng từ chối máy này khi nhận được thông báo, qua mạng hoặc USB.',
    later:
      'Những gì máy này lưu từ giờ được giữ riêng ở văn phòng, trên trang “Hôm nay”: ở đó có người xem và lưu lại cái đúng.',
    forGood: 'Không thể hoàn tác. Nếu tìm thấy máy, hãy lấy việc chưa gửi ra, xóa dữ liệu rồi thêm nó như máy mới.',
    submit: 'Cắt máy này',
    done: 'Đã cắt {{machine}}, {{office}}.',
    key: 'Máy đó giữ khóa của văn phòng. Hãy bấm “Thay máy…” ở dòng của xã trong Cần xử lý, và đừng khôi phục bản sao lưu của nó.',
    was: 'Bị cắt {{at}}, bởi {{by}}: {{reason}}',
    heard: 'Đã nhận thông báo: {{who}}.',
    waits: 'Chưa xác nhận đã biết: {{who}}. Thông báo và xác nhận đi qua mạng hoặc USB.',
    alone: 'Văn phòng không còn máy nào khác.',
    first: 'Trước hết hãy cắt máy đã mất',
  },
  replace: { was: 'Bị cắt {{at}}, theo lệnh đã ký mà xã gửi lại sau khi khôi phục máy chủ' },
  atCentre: {
    invite: {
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
      open: 'Khóa của trung ương đang mở đến {{until}}: tỉnh có mã mời được chứng nhận ngay. Sau đó, tỉnh phải chờ bạn chứng nhận.',
      lostIntro: 'Nếu máy chủ của tỉnh mất hoặc hỏng:',
      lostBackup: 'Tỉnh khôi phục máy chủ từ bản sao lưu (vungxa restore). Máy tự kết nối lại, không cần thư mời.',
      lostNew:
        'Nếu máy đã bị cắt hoặc không tự kết nối lại, bấm nút dưới đây để in thư có mã mới, và tỉnh gõ mã đó. Không có gì bị tính hai lần.',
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
  },
}).including(provinceFirstTexts)

import { defineTexts } from '../../base/i18n/catalogue'

export const tourTexts = defineTexts({
  tour: {
    title: 'Dùng thử Vùng Xa',
    lead: 'Sổ sách của xã, dùng được cả khi mất mạng. Mọi thứ ở đây chạy trên máy của bạn; người và hồ sơ đều là giả định.',
    name: 'Tham quan',
    take: 'Tham quan trong mười phút',
    position: 'Bước {{n}}/{{of}}: {{title}}',
    type: 'Gõ:',
    next: 'Tiếp',
    noPassword: 'Bản dùng thử không cần mật khẩu.',
    return: 'Trở lại phần tham quan',
    passphrase: 'Khi trang hỏi câu mật khẩu của khóa tỉnh hay khóa trung ương, hãy gõ “{{passphrase}}”.',
    overview: 'Các vai và các bước',
    finish: 'Kết thúc',
    step: 'Bước',
    shows: 'Nội dung',
    start: 'Bắt đầu',
    again: 'Xem lại',
    asCitizen: 'Hoặc tra cứu hồ sơ như người dân',
    system: 'Các máy đang chạy',
    cut: 'Cắt mạng',
    restore: 'Nối lại',
    connecting: 'Đang kết nối…',
    stages: {
      past: 'Đang tạo nửa năm công việc của các xã…',
      today: 'Đang khởi động và đồng bộ các máy của xã và tỉnh…',
      country: 'Đang tạo trung ương và các tỉnh khác. Bạn đã có thể vào xã và tỉnh.',
      joining: 'Các tỉnh đang gửi số liệu lên trung ương. Bạn đã có thể vào xã và tỉnh.',
    },
    machines: {
      laptop: { name: 'Máy xách tay', does: 'Tiếp dân, nhận hồ sơ', enter: 'Vào vai cán bộ' },
      box: { name: 'Máy chính của xã', does: 'Ký duyệt, tổng hợp', enter: 'Vào vai chủ tịch' },
      province: { name: 'Tỉnh', does: 'Theo dõi, hỗ trợ các xã', enter: 'Vào vai tỉnh' },
      centre: { name: 'Trung ương', does: 'Chỉ đạo các tỉnh', enter: 'Vào vai trung ương' },
    },
    phone: {
      name: 'Điện thoại của trưởng thôn',
      does: 'Ghi phiếu cả khi mất sóng, gửi về xã qua tỉnh',
      enter: 'Mở điện thoại',
    },
    links: {
      laptop: 'Đường truyền từ máy xách tay tới máy chính',
      box: 'Đường truyền từ xã lên tỉnh',
      province: 'Đường truyền từ tỉnh lên trung ương',
    },
    state: {
      preparing: 'Đang chuẩn bị…',
      wait: '{{n}} lần lưu chờ ở đây',
      onTheWay: '{{n}} lần lưu chưa tới tỉnh',
      arrived: '{{n}} lần lưu vừa tới tỉnh',
      allArrived: 'Mọi thứ đã tới tỉnh',
      attention: '{{n}} xã cần xử lý',
      provinces: '{{n}} tỉnh đang kết nối',
    },
    steps: {
      receive: { name: 'Tiếp nhận hồ sơ', shows: 'Từ lời người dân tới phiếu hẹn' },
      merge: { name: 'Hai máy cùng sửa một hồ sơ', shows: 'Cắt mạng, sửa ở cả hai máy, rồi xem máy gộp lại' },
      people: { name: 'Không bỏ sót ai', shows: 'Ai chưa được hưởng trợ cấp, ai bị ghi hai lần' },
      hamlet: { name: 'Phiếu từ thôn', shows: 'Trưởng thôn ghi thiệt hại trên điện thoại, xã vào sổ' },
      ask: { name: 'Hỏi các thôn', shows: 'Tỉnh hỏi một con số, trưởng thôn ghi một lần, tỉnh có tổng' },
      morning: { name: 'Buổi sáng của chủ tịch', shows: 'Hồ sơ đất đai đang dồn lại' },
      communes: { name: 'Xã nào cần giúp', shows: 'Xã nào mất liên lạc, vì sao, và một sổ do tỉnh tự tạo' },
      loop: { name: 'Chỉ đạo cả nước', shows: 'Chỉ đạo đi xuống xã, kết quả báo về trung ương' },
    },
    stops: {
      receive: {
        text: 'Tìm thủ tục, điền một họ tên, bấm F4 để đánh dấu đủ giấy tờ rồi lưu. Khi máy hỏi thêm, lưu lần nữa.',
        type: 'khai sinh',
      },
      laptop: {
        text: 'Ở bước này máy xách tay bị ngắt mạng. Sửa ô Chủ hồ sơ rồi lưu.',
        type: 'Giàng Thị Mái',
      },
      box: {
        text: 'Máy ở trụ sở chưa biết việc đó. Sửa ô Chủ hồ sơ thành tên khác rồi lưu.',
        type: 'Giàng Thị Mải',
      },
      merge: {
        text: 'Hai máy đã kết nối lại. Nếu bạn đã sửa tên ở cả hai máy, cả hai tên đều còn: hãy chọn tên đúng.',
      },
      people: {
        text: 'Máy chỉ ra ai đủ tuổi mà chưa có trợ cấp, ai đã mất mà còn trong danh sách chi trả, ai bị ghi hai lần. Bấm phím / để tìm một người, không cần dấu.',
        type: 'thao a do',
      },
      hamlet: {
        text: 'Mở điện thoại, chọn Thiệt hại do thiên tai, ghi chủ hộ và ngày rồi lưu. Phiếu sẽ hiện ở đây để bạn vào sổ.',
        type: 'Sùng A Dế',
      },
      request: { text: 'Tỉnh vừa gửi một biểu Excel hỏi số trâu, bò chết rét. Xã Bảo Lâm chưa trả lời.' },
      answer: {
        text: 'Xã đã hỏi các thôn. Mở điện thoại của thôn Thượng, chọn Gia súc chết rét, ghi hai số rồi gửi xã.',
        type: '7',
      },
      fill: { text: 'Điền số của các thôn vào báo cáo, rồi gửi tỉnh. Còn thôn chưa trả lời nên các số mang dấu ≥.' },
      total: { text: 'Số của trưởng thôn đã nằm trong tổng của tỉnh, và dấu ≥ vẫn đi theo.' },
      morning: {
        text: 'Ở thẻ Cần làm, hãy trả lại một việc kèm ý kiến. Dưới các số liệu, trang cho thấy hồ sơ đất đai đang dồn lại.',
        type: 'Cần bổ sung số liệu',
      },
      communes: {
        text: 'Tỉnh thấy xã nào mất liên lạc và vì sao. Tìm xã của bạn, rồi bấm vào dòng của xã để xem các máy.',
        type: 'bao lam',
      },
      register: {
        text: 'Tỉnh tạo sổ “Hộ cần sửa nhà” mà không cần lập trình, và xã đã nhận được. Điền ô Chủ hộ rồi lưu.',
        type: 'Vàng A Páo',
      },
      centre: {
        text: 'Đây là số liệu cả nước, do các tỉnh gửi lên. Bấm phím / và hỏi một câu.',
        type: 'Tỉnh nào nhiều hồ sơ quá hạn nhất?',
      },
      direct: {
        text: 'Bấm Ra chỉ đạo, ghi nội dung và người chịu trách nhiệm, rồi ban hành cho các tỉnh.',
        type: 'Không để hồ sơ quá hạn',
      },
      pass: {
        text: 'Chỉ đạo chờ tỉnh quyết định (nếu chưa có, hãy làm lại bước này từ đầu). Bấm Xem và chuyển, chọn xã của bạn rồi chuyển.',
        type: 'bao lam',
      },
      acknowledge: {
        text: 'Chỉ đạo đã tới xã, ghi rõ là của trung ương. Hãy mở ra và xác nhận đã nhận.',
      },
      follow: {
        text: 'Mở chỉ đạo của bạn để xem tỉnh nào đã chuyển. Chỉ đạo tháng trước có số liệu trước và sau của từng tỉnh. Chỉ xã của bạn nhận được, vì các xã khác là mô phỏng.',
      },
    },
  },
})

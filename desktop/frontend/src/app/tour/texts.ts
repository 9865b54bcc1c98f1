import { defineTexts } from '../../base/i18n/catalogue'

export const tourTexts = defineTexts({
  tour: {
    title: 'Dùng thử Vùng Xa',
    lead: 'Sổ sách của xã, dùng được cả khi mất mạng. Mọi thứ ở đây chạy trên máy của bạn; người và hồ sơ đều là giả định.',
    chooseRole: 'Chọn một vai',
    name: 'Tham quan',
    take: 'Hoặc tham quan trong mười phút',
    position: 'Bước {{n}}/{{of}}: {{title}}',
    type: 'Gõ:',
    next: 'Tiếp',
    noPassword: 'Bản dùng thử không cần mật khẩu.',
    return: 'Trở lại phần tham quan',
    passphrase: 'Khi trang hỏi câu mật khẩu của khóa tỉnh hay khóa trung ương, hãy gõ “{{passphrase}}”.',
    overview: 'Các vai và các bước',
    roles: {
      officer: { name: 'Cán bộ xã', does: 'Tiếp dân, giải quyết hồ sơ' },
      chairman: { name: 'Chủ tịch xã', does: 'Ký duyệt, chỉ đạo, xem việc trễ' },
      province: { name: 'Tỉnh', does: 'Theo dõi mười hai xã' },
      centre: { name: 'Trung ương', does: 'Chỉ đạo và theo dõi ba tỉnh' },
      citizen: { name: 'Người dân', does: 'Tra cứu hồ sơ, xem dữ liệu mở' },
    },
    steps: {
      receive: 'Tiếp nhận hồ sơ',
      merge: 'Hai máy cùng sửa một hồ sơ',
      people: 'Không bỏ sót ai',
      morning: 'Buổi sáng của chủ tịch',
      communes: 'Xã nào cần giúp',
      register: 'Sổ do tỉnh tự tạo',
      centre: 'Những gì lên tới trung ương',
      loop: 'Một chỉ đạo từ trung ương tới xã',
      citizen: 'Người dân tra cứu từ nhà',
    },
    stops: {
      receive: {
        go: 'Tới quầy một cửa',
        text: 'Tìm thủ tục, điền một họ tên, bấm F4 để đánh dấu đủ giấy tờ rồi lưu. Khi máy hỏi thêm, lưu lần nữa.',
        type: 'khai sinh',
      },
      laptop: {
        go: 'Sửa trên máy xách tay',
        text: 'Ở bước này máy xách tay bị ngắt mạng. Sửa ô Chủ hồ sơ rồi lưu.',
        type: 'Giàng Thị Mái',
      },
      box: {
        go: 'Sửa ở trụ sở',
        text: 'Máy ở trụ sở chưa biết việc đó. Sửa ô Chủ hồ sơ thành tên khác rồi lưu.',
        type: 'Giàng Thị Mải',
      },
      merge: {
        go: 'Nối mạng lại',
        text: 'Hai máy đã kết nối lại. Nếu bạn đã sửa tên ở cả hai máy, cả hai tên đều còn: hãy chọn tên đúng.',
      },
      people: {
        go: 'Xem các hộ dân',
        text: 'Máy chỉ ra ai đủ tuổi mà chưa có trợ cấp, ai đã mất mà còn trong danh sách chi trả, ai bị ghi hai lần. Bấm phím / để tìm một người, không cần dấu.',
        type: 'lo van son',
      },
      morning: {
        go: 'Vào vai chủ tịch',
        text: 'Ở thẻ Cần làm, hãy trả lại một việc kèm ý kiến. Dưới các số liệu, trang cho thấy hồ sơ đất đai đang dồn lại.',
        type: 'Cần bổ sung số liệu',
      },
      communes: {
        go: 'Xem các xã',
        text: 'Tỉnh thấy xã nào mất liên lạc và vì sao. Tìm xã của bạn, rồi bấm vào dòng của xã để xem các máy.',
        type: 'bao lam',
      },
      register: {
        go: 'Thêm một hộ',
        text: 'Tỉnh tạo sổ “Hộ cần sửa nhà” mà không cần lập trình, và xã đã nhận được. Điền ô Chủ hộ rồi lưu.',
        type: 'Vàng A Páo',
      },
      centre: {
        go: 'Tới trung ương',
        text: 'Trung ương nhận số liệu, ở mục Tổng quan, và chỉ những hồ sơ tỉnh chọn gửi. Bấm phím / để tìm phản ánh về rác.',
        type: 'rac',
      },
      direct: {
        go: 'Ra chỉ đạo',
        text: 'Bấm Ra chỉ đạo, ghi nội dung và người chịu trách nhiệm, rồi ban hành cho các tỉnh.',
        type: 'Không để hồ sơ quá hạn',
      },
      pass: {
        go: 'Chuyển xuống xã',
        text: 'Chỉ đạo chờ tỉnh quyết định (nếu chưa có, mở Các vai và các bước, chọn Ra chỉ đạo). Bấm Xem và chuyển, chọn xã của bạn rồi chuyển.',
        type: 'bao lam',
      },
      acknowledge: {
        go: 'Nhận ở xã',
        text: 'Chỉ đạo đã tới xã, ghi rõ là của trung ương. Hãy mở ra và xác nhận đã nhận.',
      },
      follow: {
        go: 'Trở lại trung ương',
        text: 'Mở chỉ đạo của bạn để xem tỉnh nào đã chuyển. Chỉ đạo tháng trước có số liệu trước và sau của từng tỉnh. Chỉ xã của bạn nhận được, vì các xã khác là mô phỏng.',
      },
      citizen: {
        go: 'Tra cứu hồ sơ',
        text: 'Mã trên phiếu hẹn cho biết hồ sơ đã tới đâu, không lộ tên ai. Hãy chép mã này trước khi mở trang.',
        type: '{{code}}',
      },
    },
  },
})

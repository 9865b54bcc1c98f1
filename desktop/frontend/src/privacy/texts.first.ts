import { defineTexts } from '../base/i18n/catalogue'

export const privacyFirstTexts = defineTexts({
  settings: {
    erasure: 'Xóa dữ liệu cá nhân',
    erasureHint: 'Xóa vĩnh viễn theo đề nghị của người dân, hoặc khi hết thời hạn lưu.',
  },
  privacy: {
    record: 'Hồ sơ',
    choose: 'Chọn',
    why: 'Vì sao có trong danh sách',
    found: 'Hồ sơ tìm thấy',
    nothingFound: 'Không tìm thấy hồ sơ nào.',
    match: {
      record: 'Đúng số hồ sơ',
      same: 'Đúng người này',
      mentioned: 'Có ghi tên hoặc số của người này, nhưng là hồ sơ của người khác',
      number_only: 'Cùng số định danh, khác họ tên',
      namesake: 'Trùng họ tên, có thể là người khác',
      unread: 'Tệp có các chữ trong họ tên hoặc có số của người này. Máy này chưa đọc hết tệp; hãy mở tệp để xem',
    },
    hidden: 'Có trong phiếu chấm điểm hoặc báo cáo mà bạn không được xem nội dung; xóa không làm đổi số liệu.',
    forGood: 'Không thể hoàn tác.',
    reasonHint: 'Ví dụ: theo đơn đề nghị ngày 3/12. Lý do được lưu mãi, nên đừng ghi họ tên hay số của người dân.',
    erased: 'Dữ liệu cá nhân và tệp của hồ sơ này đã bị xóa vĩnh viễn theo lệnh của người quản trị.',
    request: 'Yêu cầu về dữ liệu cá nhân',
    requestHint: 'Kiểm tra giấy tờ, rồi chọn đúng hồ sơ của họ. Hồ sơ hạn chế người xem không có ở đây.',
    correctHint: 'Cần sửa thì mở hồ sơ và bấm Sửa. Lịch sử vẫn giữ giá trị cũ.',
    extract: 'Xem bản cung cấp dữ liệu',
    passOn: 'Gửi đề nghị xóa',
    passedOn: 'Đã gửi đề nghị cho người quản trị. Chưa có gì bị xóa cho tới khi người đó ra lệnh.',
    readFirst:
      'Hãy đọc lại trước khi giao: phần nội dung do cán bộ ghi có thể nhắc tới người khác. Muốn có tệp, bấm In rồi chọn lưu thành PDF.',
    print: 'In',
    extractTitle: 'Dữ liệu cá nhân đang lưu tại cơ quan',
    deleted: '(đã xóa khỏi danh sách, vẫn còn lưu)',
    withheld: 'Có lưu nhưng không in, vì có thể là thông tin của người khác: {{fields}}.',
    extractLimit: 'Bản này không bao gồm hồ sơ hạn chế người xem và dữ liệu của người khác.',
  },
})

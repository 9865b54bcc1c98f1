import { defineTexts } from '../base/i18n/catalogue'
import { privacyFirstTexts } from './texts.first'

export const privacyTexts = defineTexts({
  privacy: {
    findTitle: 'Tìm hồ sơ cần xóa',
    find: 'Tìm',
    findLabel: 'Số hồ sơ hoặc số định danh',
    findHint:
      'Nếu người dân không có số định danh, hãy nhờ đồng nghiệp chuyển đề nghị từ trang của người đó. Hồ sơ hạn chế người xem chỉ tìm được theo số hồ sơ.',
    preview: 'Xem trước…',
    planTitle: 'Những gì sẽ bị xóa',
    goes: 'Các ô sẽ xóa, cả trong lịch sử',
    files: 'Số tệp',
    derived: 'Mục này được lập từ hồ sơ đã chọn, hoặc có nội dung về hồ sơ đó.',
    open: 'Hồ sơ này chưa xong.',
    someOpen: 'Có hồ sơ chưa giải quyết xong',
    finishFirst: 'Xóa rồi thì không còn biết hồ sơ của ai. Hãy nhờ cán bộ trả kết quả hoặc ghi rút hồ sơ trước.',
    stays: 'Giữ nguyên: {{name}}',
    effect:
      'Dữ liệu bị xóa trên mọi máy của xã và ở tỉnh, và không nhập lại vào các hồ sơ này được. Số hồ sơ, ngày, loại và trạng thái vẫn giữ. Lãnh đạo sẽ được báo.',
    submit: 'Xóa vĩnh viễn ({{count}} hồ sơ)',
    done: 'Đã xóa dữ liệu cá nhân của {{count}} hồ sơ trên máy này. Các máy khác sẽ xóa khi nhận được lệnh.',
    requests: 'Đề nghị của người dân đang chờ',
    at: 'Lúc',
    dismiss: 'Không xóa',
    dismissHint: 'Đề nghị được bỏ khỏi danh sách, hồ sơ giữ nguyên. Hãy báo cho cán bộ đã chuyển để trả lời người dân.',
    orders: 'Các lệnh đã ra',
    noOrders: 'Chưa có lệnh xóa nào.',
    count: 'Số hồ sơ',
    waiting: 'Máy chưa xác nhận',
    missed: 'Chưa xóa hết. Còn các mục liên quan: {{records}}',
    allObeyed: 'Mọi máy đã xóa',
    lostMachine: '{{name}} (đã mất, không nhận được lệnh)',
    otherProgram: '{{name}} (phiên bản {{program}})',
    waitingHint: 'Máy xóa khi đồng bộ qua mạng hoặc USB. Máy chạy chương trình cũ chỉ xóa sau khi được cập nhật.',
    register: 'Sổ',
    term: 'Thời hạn lưu',
    forever: 'Vĩnh viễn',
    years: '{{years}} năm',
    expired: 'Quá thời hạn',
    previewExpired: 'Xem trước {{count}} hồ sơ quá thời hạn…',
    termHint:
      'Các sổ khác chưa đặt thời hạn và vẫn được lưu. Hồ sơ quá thời hạn chỉ được đề xuất ở đây. Chương trình không bao giờ tự xóa.',
    report: 'Dữ liệu trên máy',
    reportTitle: 'Báo cáo dữ liệu trên máy bị mất',
    protection: {
      protected: 'Theo lần báo cuối, máy đã được bảo vệ. Nếu lúc mất máy đang mở khóa, dữ liệu vẫn có thể bị đọc.',
      unprotected: 'Theo lần báo cuối, máy chưa được bảo vệ. Hãy coi như dữ liệu đã bị lộ.',
      unknown: 'Không biết máy đã được bảo vệ chưa. Hãy coi như chưa.',
    },
    heard: 'Lần báo cuối: {{at}}. Khi đó còn {{unsent}} lần lưu chưa tới tỉnh.',
    people: 'Số người có dữ liệu trên máy: khoảng {{people}}',
    unnamed: 'Chưa tính người trong {{records}} hồ sơ hạn chế người xem hoặc đã xóa sau đó.',
    reportLimit:
      'Tính theo các hồ sơ ở máy này có trước thời điểm trên. Chưa tính người chỉ được nhắc trong nội dung hoặc tệp, và những gì máy bị mất chưa gửi đi. Máy cũng giữ danh sách cán bộ.',
    held: '{{records}} hồ sơ ({{restricted}} hạn chế người xem), {{files}} tệp',
  },
}).including(privacyFirstTexts)

import { defineTexts } from '../../base/i18n/catalogue'
import { diagnosticsFirstTexts } from './texts.first'

export const diagnosticsTexts = defineTexts({
  header: {
    unsent: 'Chưa tới tỉnh',
    unsentNoneHint: 'Tỉnh đã nhận mọi việc lưu ở máy này.',
    unsentHint:
      'Tỉnh chưa xác nhận đã nhận những việc này, kể cả việc nhận từ máy khác. Dữ liệu vẫn nằm trên máy này và sẽ tự đi ngay khi gửi được.',
    oldest: 'chưa gửi lâu nhất: {{age}}',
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
    unread: '{{count}} hồ sơ bị hỏng, không có trong số liệu.',
  },
  line: {
    down: 'mất kết nối',
    cut: 'đã cắt (trình diễn)',
    lost: 'máy đã bị cắt khỏi hệ thống',
    refuses: 'từ chối máy này',
  },
  demo: {
    title: 'Trình diễn: cắt và nối đường truyền',
    explain: 'Cắt một đường để thấy mọi việc vẫn chạy: lưu vẫn được, số chưa gửi tăng lên, rồi tự gửi khi nối lại.',
    cut: 'Cắt đường truyền',
    restore: 'Nối lại đường truyền',
    line: 'Đường tới',
    state: 'Trạng thái',
    action: 'Thao tác',
  },
  machine: {
    title: 'Máy này',
    lines: 'Kết nối',
    alone: 'Máy này chưa kết nối với máy nào. Mọi việc vẫn được lưu trên máy.',
    keeping: 'An toàn dữ liệu',
    protect: 'Bảo vệ máy này',
    unsentRefused:
      'Những việc này sẽ không tự gửi khi máy còn bị từ chối. Dữ liệu vẫn nằm trên máy này; hãy gọi người quản trị.',
  },
  mainAway: {
    none: 'Máy này chưa tự gọi lên tỉnh được: việc đã lưu chờ máy chính, hoặc chuyển bằng USB.',
    whoUnlocks:
      'Hãy nhờ người có mật khẩu riêng của máy chính tới mở khóa tại máy đó; mật khẩu chung không mở được. Nếu những người đó đều vắng, người quản trị mở bằng tờ khôi phục.',
    check: 'Nếu đang ở trụ sở, hãy xem máy chính đã bật và có mạng chưa.',
    goOn: 'Bạn vẫn có thể làm việc bình thường trên máy này.',
  },
}).including(diagnosticsFirstTexts)

import { defineTexts } from '../../base/i18n/catalogue'

export const diagnosticsFirstTexts = defineTexts({
  header: { carriedBy: 'Đang mang đi, chưa tới nơi: {{who}}.' },
  machine: {
    health: 'Tình trạng',
    check: 'Kiểm tra máy',
    checking: 'Đang thử mạng và so đồng hồ. Có thể mất tới 20 giây.',
    checked: 'Kết quả kiểm tra lúc {{at}}.',
    noProblem: 'Chưa thấy vấn đề gì. Bấm “Kiểm tra máy” để thử cả mạng và đồng hồ.',
    unchecked: 'Bấm “Kiểm tra máy” để thử cả mạng và đồng hồ.',
    result: { ok: 'Tốt', note: 'Ghi chú', warning: 'Chú ý', failed: 'Lỗi' },
    detail: 'Chi tiết kỹ thuật',
    facts: 'Thông tin máy',
    device: 'Mã máy',
    version: 'Phiên bản',
    disk: 'Ổ đĩa',
    room: 'còn {{free}} trong {{total}}',
    backup: 'Sao lưu',
    noBackup: 'chưa có',
  },
  other: {
    machine: 'Máy này',
    machineHint: 'Kết nối và an toàn dữ liệu',
    demo: 'Trình diễn',
    demoHint: 'Thử cắt mạng và nối lại',
  },
})

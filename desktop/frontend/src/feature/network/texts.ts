import { defineTexts } from '../../base/i18n/catalogue'

export const networkTexts = defineTexts({
  role: { box: 'Máy chính của cơ quan', formerBox: 'Máy chính cũ', laptop: 'Máy cán bộ', province: 'Tỉnh' },
  standing: {
    connected: 'Có mạng.',
    unanswered: 'Tỉnh chưa trả lời.',
    unknown: 'Đã nối với máy chính.',
    never: 'Chưa nối được với tỉnh.',
    down: 'Chưa nối được máy khác.',
    downSince: 'Mất mạng từ {{at}}.',
    cut: 'Đường truyền đã bị cắt.',
    cutSince: 'Đã cắt mạng từ {{at}}.',
    alone: 'Mọi việc được lưu trên máy này.',
    arrived: 'Mọi việc đã tới tỉnh.',
    waiting: '{{count}} việc đã lưu ở đây, chưa tới tỉnh.',
    oldest: 'Lâu nhất: {{age}}.',
    more: 'Xem các đường truyền của máy này',
  },
  line: { never: 'chưa liên lạc lần nào', reason: 'Lý do: {{why}}' },
  roster: {
    heard: '{{name}}: liên lạc lần cuối {{at}}',
    neverHeard: '{{name}}: chưa liên lạc lần nào',
  },
  age: { now: 'vừa xong', minutes: '{{count}} phút', hours: '{{count}} giờ', days: '{{count}} ngày' },
  lost: {
    here: 'Tỉnh đã cắt máy này khỏi hệ thống. Hãy gọi người quản trị.',
    refused: '{{who}} không nhận máy này nữa. Hãy gọi người quản trị.',
  },
  mainAway: {
    locked: 'Máy chính đang khóa.',
    unreachable: 'Không nối được máy chính.',
    waiting: 'Nếu quá 15 phút, hoặc có báo cáo thiên tai, máy này tự gọi lên tỉnh.',
    calling: 'Máy này đang tự gọi lên tỉnh, chưa nối được.',
    direct: 'Máy này đang gửi thẳng lên tỉnh.',
    closed: 'Máy này chỉ được tự gọi lên tỉnh trong khoảng {{hours}}.',
    recordsOnly: 'Tệp đính kèm chờ máy chính.',
  },
  figures: {
    tiles: {
      hint: 'Mỗi ô một xã, không thể hiện địa giới.',
      keys: 'Dùng phím mũi tên để sang ô bên cạnh.',
      failed: 'Chưa đọc được vị trí, nên các ô xếp theo danh sách.',
      absent: 'chưa tham gia',
    },
  },
  allowance: { unsent: '{{n}} tệp đính kèm đang chờ vì hạn mức dữ liệu di động.' },
  files: { unsent: 'Tỉnh chưa xác nhận đã nhận {{n}} tệp đính kèm.' },
  picker: {
    label: 'Gửi tới',
    all: 'Tất cả {{n}} xã, nếu không chọn riêng xã nào',
    some: '{{n}} trong {{of}} xã',
    type: 'Gõ tên xã',
    nothing: 'Không tìm thấy xã này trong các xã đã tham gia',
  },
  atCentre: { role: { box: 'Tỉnh', province: 'Trung ương' } },
})

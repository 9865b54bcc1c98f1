import { defineTexts } from '../../../base/i18n/catalogue'

export const attendanceTexts = defineTexts({
  attendance: {
    since: 'Máy “{{name}}” vắng tin từ {{day}}, lâu hơn thường lệ.',
    never: 'Máy “{{name}}” đã được thêm vào văn phòng nhưng chưa từng đồng bộ.',
    advice: 'Việc lưu trên máy vắng tin chưa có trong số liệu ở đây. Hãy bật máy đó và nối vào mạng của văn phòng.',
    adviceSpare: 'Nếu là máy dự phòng, bấm “Không dùng…” ở dòng của máy.',
    open: 'Xem các máy',
    mark: 'Không dùng…',
    markTitle: 'Đánh dấu “{{name}}” là không dùng',
    markEffect:
      'Văn phòng và tỉnh sẽ không chờ tin của máy này nữa, và số liệu được tính là đủ dù thiếu máy. Khi máy gửi về dữ liệu mới, máy lại được tính là đang dùng.',
    markWarning: 'Nếu đã có ai làm việc trên máy này từ lần đồng bộ cuối, hãy cho máy đồng bộ trước.',
    markSubmit: 'Đánh dấu không dùng',
    unmark: 'Dùng lại…',
    unmarkTitle: 'Dùng lại “{{name}}”',
    unmarkEffect: 'Văn phòng và tỉnh sẽ lại chờ tin của máy này.',
    unmarkSubmit: 'Dùng lại',
  },
})

// The office's machines that haven't been heard, and spare PCs.

export const attendanceVi = {
  since: 'Máy “{{name}}” vắng tin từ {{day}}, lâu hơn thường lệ.',
  never: 'Máy “{{name}}” đã được thêm vào văn phòng nhưng chưa từng đồng bộ.',
  advice: 'Việc lưu trên máy vắng tin chưa có trong số liệu ở đây. Hãy bật máy đó và nối vào mạng của văn phòng.',
  adviceSpare: 'Nếu là máy dự phòng, bấm “Không dùng…” ở dòng của máy.',
  open: 'Xem các máy',
  unheard: 'Vắng tin lâu hơn thường lệ',
  notInUse: 'Không dùng',
  mark: 'Không dùng…',
  markTitle: 'Đánh dấu “{{name}}” là không dùng',
  markEffect:
    'Văn phòng và tỉnh sẽ không chờ tin của máy này nữa, và số liệu được tính là đủ dù thiếu máy. Dấu tự hết khi một lần lưu mới của máy về tới.',
  markWarning: 'Nếu đã có ai làm việc trên máy này từ lần đồng bộ cuối, hãy cho máy đồng bộ trước.',
  markSubmit: 'Đánh dấu không dùng',
  unmark: 'Dùng lại…',
  unmarkTitle: 'Dùng lại “{{name}}”',
  unmarkEffect: 'Văn phòng và tỉnh sẽ lại chờ tin của máy này.',
  unmarkSubmit: 'Dùng lại',
}

export const attendanceEn: typeof attendanceVi = {
  since: 'The machine “{{name}}” has been unheard since {{day}}, longer than usual.',
  never: 'The machine “{{name}}” was added to the office, but has never synced.',
  advice:
    'The figures here lack what an unheard machine has saved. Switch it on, and connect it to the office’s network.',
  adviceSpare: 'If it is a spare PC, press “Not in use…” in its row.',
  open: 'See the machines',
  unheard: 'Unheard for longer than usual',
  notInUse: 'Not in use',
  mark: 'Not in use…',
  markTitle: 'Mark “{{name}}” as not in use',
  markEffect:
    'The office and the province will stop waiting for this machine, and the figures will count as complete without it. The mark ends when a new save of it arrives.',
  markWarning: 'If somebody has worked on it since it last synced, let it sync first.',
  markSubmit: 'Mark as not in use',
  unmark: 'Use again…',
  unmarkTitle: 'Use “{{name}}” again',
  unmarkEffect: 'The office and the province will wait for this machine again.',
  unmarkSubmit: 'Use again',
}

// Tells the officer what closing the window means for the office. With nothing to tell, the program quits.
function beginClosing(shell) {
  at('close').textContent = say('Đóng cửa sổ', 'Close the window')
  at('return').textContent = say('Quay lại', 'Go back')
  at('close').onclick = () => shell.Close()
  at('return').onclick = () => location.replace(location.pathname)
  at('quit').onclick = () => shell.Quit()

  async function tell() {
    const closing = await shell.Left()
    if (!closing.goesOn && !closing.unsent) return shell.Quit()
    at('said').textContent = (closing.goesOn ? goesOnTexts(closing) : unsentTexts()).filter(Boolean).join('\n\n')
    at('quit').textContent = closing.protected ? say('Khóa và thoát', 'Lock and quit') : say('Thoát hẳn', 'Quit')
    at('close').hidden = !closing.goesOn
    at('closing').hidden = false
    if (document.activeElement === document.body) at(closing.goesOn ? 'close' : 'return').focus()
  }
  window.runtime.EventsOn('state', tell)
  tell()
}

const goesOnTexts = (closing) => [
  say(
    'Đây là máy chính của văn phòng. Khi đóng cửa sổ, việc đồng bộ và sao lưu đã đặt vẫn chạy. Bạn đã được đăng xuất.',
    "This is the office's main machine. Closing doesn't stop any syncing or backups. You are signed out.",
  ),
  closing.protected &&
    say(
      'Dữ liệu vẫn mở khóa cho đến khi tắt máy. Nếu không ai trông máy, hãy chọn Khóa và thoát.',
      'Its data stay unlocked until the PC is shut down. If nobody watches over it, choose Lock and quit.',
    ),
  say(
    'Nếu thoát, máy ngừng đồng bộ và sao lưu cho đến khi có người mở lại Vùng Xa, và mở khóa nếu cần.',
    'If you quit, it neither syncs nor backs up until somebody opens Vùng Xa again, and unlocks it if need be.',
  ),
  closing.trouble &&
    say(
      `Máy có thể tự ngủ, hoặc không tự mở Vùng Xa. Hãy báo cho người quản trị: ${closing.trouble}`,
      `The PC may fall asleep, or not start Vùng Xa by itself. Tell your administrator: ${closing.trouble}`,
    ),
]

const unsentTexts = () => [
  say(
    'Có nội dung đã lưu nhưng chưa rời máy này. Nếu thoát bây giờ, nội dung đó vẫn còn và sẽ được gửi ở lần mở sau.',
    "Some saves or files haven't left this machine. If you quit now, they are kept, and sent after the next start.",
  ),
  say(
    'Hãy xem máy chính đã bật và mở khóa chưa. Gửi xong, cửa sổ này sẽ tự đóng.',
    'Check that the main machine is on and unlocked. This window closes by itself once they are sent.',
  ),
]

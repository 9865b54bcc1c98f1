// Words of adding a machine to an office: on the office's machine (addMachine), and on the new one (enter).
export const addMachineVi = {
  addMachine: {
    open: 'Thêm máy',
    opening: 'Đang chuẩn bị kết nối…',
    onNew: 'Trên máy mới, mở Vùng Xa, bấm “Thêm máy này vào văn phòng đã có” rồi gõ mã này:',
    address: 'Nếu máy mới không tự tìm thấy máy này, gõ thêm địa chỉ: {{address}}',
    until: 'Mã dùng được đến {{until}}.',
    compare: '{{name}} đang xin kết nối. Bốn từ này có giống hệt trên máy đó không?',
    same: 'Giống hệt',
    different: 'Khác',
    waiting: 'Đang chờ người ở máy mới bấm “Giống hệt”…',
    joined: 'Đã thêm {{name}} vào văn phòng. Hồ sơ đang được chép sang, mất khoảng vài phút.',
    who: 'Ai sẽ làm việc ở máy đó?',
    code: 'Cấp mã đăng nhập',
    codeHow: 'Gõ mã này ở trang đăng nhập của {{machine}}. Dùng một lần, đến {{until}}.',
    again: 'Lấy mã mới',
    done: 'Xong',
    byStick: 'Máy mới ở nơi khác? Dùng USB',
    byLine: 'Hai máy cùng mạng? Dùng mã ngắn',
    stickHow:
      'Trên máy mới, mở Vùng Xa, bấm “Thêm máy này vào văn phòng đã có”, rồi “Dùng USB”. Mang USB đó sang đây, cắm vào, và gõ mã đang hiện trên máy mới.',
    stickCode: 'Mã trên máy mới',
    stickTake: 'Thêm máy bằng USB này',
    stickWorking: 'Đang ghi hồ sơ lên USB… Đừng rút ra.',
    joinedStick: 'Đã thêm {{name}} vào văn phòng. Hồ sơ đã được chép ra USB: hãy mang về cắm vào máy mới.',
  },
  firewall: {
    closed:
      'Tường lửa của Windows có thể chặn các máy khác của văn phòng, ngay bây giờ hoặc sau lần cập nhật tới. Chỉ cần mở một lần, và chỉ cho mạng nội bộ. Windows sẽ hỏi quyền quản trị máy tính.',
    blocked:
      'Tường lửa của Windows đang chặn Vùng Xa, nên các máy khác có thể không kết nối được với máy này. Hãy mở cho mạng nội bộ. Windows sẽ hỏi quyền quản trị máy tính.',
    asking: 'Hãy trả lời câu hỏi của Windows. Nếu không thấy, bấm biểu tượng đang nhấp nháy trên thanh tác vụ.',
    declined: 'Tường lửa chưa được mở. Hãy nhờ người có mật khẩu quản trị máy tính này bấm lại.',
    failed:
      'Chưa mở được tường lửa. Hãy nhờ người quản trị mạng bỏ chặn Vùng Xa và mở cho mạng nội bộ các cổng {{ports}}.',
    open: 'Mở tường lửa',
  },
  enter: {
    choose: 'Thêm máy này vào văn phòng đã có',
    found: 'Lập văn phòng mới',
    title: 'Thêm máy vào văn phòng',
    about: 'Trên máy chính của văn phòng, mở Cài đặt › Các máy, bấm “Thêm máy”, rồi gõ mã hiện ở đó vào đây.',
    code: 'Mã',
    codeNeeded: 'Mã gồm 8 chữ và số.',
    machineFirst: 'Máy số 2',
    address: 'Địa chỉ máy chính',
    addressHint: 'Có thể để trống. Chỉ cần điền khi máy này không tự tìm thấy máy chính.',
    submit: 'Kết nối với văn phòng',
    looking: 'Đang tìm máy chính…',
    compare: 'Bốn từ này có giống hệt trên máy của {{office}} không?',
    waiting: 'Đang chờ người ở máy chính bấm “Giống hệt”…',
    opening: 'Đã kết nối với văn phòng. Đang mở…',
    failed: 'Chưa kết nối được',
    byStick: 'Máy chính ở nơi khác, không cùng mạng? Hãy cắm USB vào máy này.',
    useStick: 'Dùng {{stick}}',
    stickOut: 'Mang USB này sang máy chính. Ở đó, mở Cài đặt › Các máy › Thêm máy, bấm “Dùng USB” và gõ mã:',
    stickBack: 'Khi mang USB về, cắm vào đây rồi bấm nút hiện ra. Có thể tắt máy này trong lúc chờ.',
    stickEnter: 'Kết nối bằng {{stick}}',
    stickNotYet: 'USB chưa có xác nhận của văn phòng. Hãy mang USB sang máy chính trước.',
    arriving: 'Đang nhận hồ sơ của văn phòng: {{percent}} %',
    arrivingHow:
      'Hãy để máy chính bật, hoặc cắm USB mang từ đó về. Bạn có thể đăng nhập bằng mã do máy chính cấp và làm việc ngay.',
  },
}

export const addMachineEn: typeof addMachineVi = {
  addMachine: {
    open: 'Add a machine',
    opening: 'Getting ready to connect…',
    onNew: 'On the new machine, open Vùng Xa, choose “Add this machine to an office”, and type this code:',
    address: 'If the new machine doesn’t find this one by itself, type its address too: {{address}}',
    until: 'The code is good until {{until}}.',
    compare: '{{name}} asks to join. Does it show these same four words?',
    same: 'The same',
    different: 'Different',
    waiting: 'Waiting until somebody presses “The same” on the new machine…',
    joined: '{{name}} has joined the office. The records are on their way; that takes some minutes.',
    who: 'Who will work at it?',
    code: 'Get a sign-in code',
    codeHow: 'Type this code on the sign-in page of {{machine}}. It is good once, until {{until}}.',
    again: 'Get a new code',
    done: 'Done',
    byStick: 'The new machine is elsewhere? Use a USB drive',
    byLine: 'Both are on one network: use the short code',
    stickHow:
      'On the new machine, open Vùng Xa, choose “Add this machine to an office”, then “Use a USB drive”. Bring that USB drive here, plug it in, and type the code that the new machine shows.',
    stickCode: 'Code on the new machine',
    stickTake: 'Add the machine by this USB drive',
    stickWorking: 'Writing the records on the USB drive… Don’t pull it out.',
    joinedStick:
      '{{name}} has joined the office. The records are on the USB drive: take it back to the new machine and plug it in.',
  },
  firewall: {
    closed:
      'Windows Firewall may block the office’s other machines, now or after the next update. It needs opening once, and only to the local network. Windows will ask for an administrator.',
    blocked:
      'A rule of Windows Firewall blocks Vùng Xa, so other machines may not reach this one. Open it to the local network. Windows will ask for an administrator.',
    asking: 'Answer the question that Windows asks. If you don’t see it, click the flashing icon in the taskbar.',
    declined: 'The firewall was not opened. Ask someone with this computer’s administrator password to try again.',
    failed:
      'The firewall could not be opened. Ask the network’s administrator to unblock Vùng Xa and open {{ports}} to the local network.',
    open: 'Open the firewall',
  },
  enter: {
    choose: 'Add this machine to an office',
    found: 'Set up a new office',
    title: 'Join an office',
    about:
      'On the office’s main machine, open Settings › Machines and press “Add a machine”. Type the code that appears there.',
    code: 'Code',
    codeNeeded: 'A code has 8 letters and digits.',
    machineFirst: 'Second machine',
    address: 'Address of the main machine',
    addressHint: 'You can leave it empty. It is only needed where this machine doesn’t find the other by itself.',
    submit: 'Join the office',
    looking: 'Looking for the main machine…',
    compare: 'Does the machine of {{office}} show these same four words?',
    waiting: 'Waiting until somebody presses “The same” on the other machine…',
    opening: 'This machine has joined the office. Opening it…',
    failed: 'Not joined yet',
    byStick: 'The other machine is elsewhere, on no common network? Plug a USB drive in here.',
    useStick: 'Use {{stick}}',
    stickOut:
      'Take this USB drive to the machine that founded the office. There open Settings, Machines, Add a machine, press “Use a USB drive” and type the code:',
    stickBack:
      'When the USB drive is back, plug it in here and press the button that appears. You can turn this machine off meanwhile.',
    stickEnter: 'Join the office from {{stick}}',
    stickNotYet: 'The office’s answer isn’t on the USB drive yet. Take it to the other machine first.',
    arriving: 'The office’s records are coming: {{percent}} %',
    arrivingHow:
      'The office’s machine has to be on, or the USB drive from there plugged in here. Sign in by a code from there; you can start to work at once.',
  },
}

// Words of adding a machine to an office: on the office's machine (addMachine), and on the new one (enter).
export const addMachineVi = {
  addMachine: {
    open: 'Thêm máy',
    opening: 'Đang mở cổng cho các máy của văn phòng…',
    onNew: 'Trên máy mới, mở Vùng Xa, bấm “Thêm máy này vào văn phòng đã có” rồi gõ mã này:',
    address: 'Nếu máy mới không tự tìm thấy máy này, gõ thêm địa chỉ: {{address}}',
    until: 'Mã dùng được đến {{until}}.',
    compare: '{{name}} đang xin vào. Bốn từ này có giống hệt trên máy đó không?',
    same: 'Giống hệt',
    different: 'Khác',
    waiting: 'Đang chờ người ở máy mới bấm “Giống hệt”…',
    joined: '{{name}} đã vào văn phòng. Hồ sơ đang được chép sang, vài phút là đủ.',
    who: 'Ai sẽ làm việc ở máy đó?',
    code: 'Lấy mã đăng nhập',
    codeHow: 'Gõ mã này ở trang đăng nhập của {{machine}}. Dùng một lần, đến {{until}}.',
    again: 'Lấy mã mới',
    done: 'Xong',
    byStick: 'Máy mới ở nơi khác? Dùng USB',
    byLine: 'Hai máy cùng mạng: dùng mã ngắn',
    stickHow:
      'Trên máy mới, mở Vùng Xa, bấm “Thêm máy này vào văn phòng đã có”, rồi “Dùng USB”. Mang USB đó sang đây, cắm vào, và gõ mã đang hiện trên máy mới.',
    stickCode: 'Mã trên máy mới',
    stickTake: 'Thêm máy bằng USB này',
    stickWorking: 'Đang ghi hồ sơ lên USB… Đừng rút ra.',
    joinedStick: '{{name}} đã vào văn phòng. Hồ sơ đã ở trên USB: mang về máy mới và cắm vào.',
  },
  firewall: {
    closed:
      'Tường lửa của Windows có thể chặn các máy khác của văn phòng, ngay bây giờ hoặc sau lần cập nhật tới. Chỉ cần mở một lần, và chỉ cho mạng nội bộ. Windows sẽ hỏi quyền quản trị máy tính.',
    blocked:
      'Tường lửa của Windows có quy tắc chặn Vùng Xa, nên các máy khác có thể không gọi được máy này. Hãy mở cho mạng nội bộ. Windows sẽ hỏi quyền quản trị máy tính.',
    asking: 'Hãy trả lời câu hỏi của Windows. Nếu không thấy, bấm biểu tượng đang nhấp nháy trên thanh tác vụ.',
    declined: 'Tường lửa chưa được mở. Hãy nhờ người có mật khẩu quản trị máy tính này bấm lại.',
    failed:
      'Chưa mở được tường lửa. Hãy nhờ người quản trị mạng bỏ chặn Vùng Xa và mở cho mạng nội bộ các cổng {{ports}}.',
    open: 'Mở tường lửa',
  },
  enter: {
    choose: 'Thêm máy này vào văn phòng đã có',
    found: 'Lập văn phòng mới',
    title: 'Vào văn phòng đã có',
    about: 'Trên máy đã lập văn phòng, vào Cài đặt, Các máy, bấm “Thêm máy”. Gõ mã hiện ở đó vào đây.',
    code: 'Mã',
    codeNeeded: 'Mã gồm 8 chữ và số.',
    machineFirst: 'Máy hai',
    address: 'Địa chỉ máy kia',
    addressHint: 'Bỏ trống cũng được. Chỉ cần khi máy này không tự tìm thấy.',
    submit: 'Vào văn phòng',
    looking: 'Đang tìm máy kia…',
    compare: 'Bốn từ này có giống hệt trên máy của {{office}} không?',
    waiting: 'Đang chờ người ở máy kia bấm “Giống hệt”…',
    opening: 'Đã vào văn phòng. Đang mở…',
    failed: 'Chưa vào được',
    byStick: 'Máy kia ở nơi khác, không cùng mạng? Cắm một USB vào máy này.',
    useStick: 'Dùng {{stick}}',
    stickOut: 'Mang USB này sang máy đã lập văn phòng. Ở đó vào Cài đặt, Các máy, Thêm máy, bấm “Dùng USB” và gõ mã:',
    stickBack: 'Khi USB đã trở về, cắm vào đây rồi bấm nút hiện ra. Có thể tắt máy này trong lúc chờ.',
    stickEnter: 'Vào văn phòng từ {{stick}}',
    stickNotYet: 'Trên USB chưa có trả lời của văn phòng. Hãy mang nó sang máy kia trước.',
    arriving: 'Hồ sơ của văn phòng đang tới: {{percent}} %',
    arrivingHow:
      'Máy của văn phòng phải đang bật, hoặc USB từ đó đang cắm ở đây. Đăng nhập bằng mã lấy từ máy đó; làm việc ngay cũng được.',
  },
}

export const addMachineEn: typeof addMachineVi = {
  addMachine: {
    open: 'Add a machine',
    opening: 'Opening the port for the office’s machines…',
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
    byStick: 'The new machine is elsewhere? Use a stick',
    byLine: 'Both are on one network: use the short code',
    stickHow:
      'On the new machine, open Vùng Xa, choose “Add this machine to an office”, then “Use a stick”. Bring that stick here, plug it in, and type the code that the new machine shows.',
    stickCode: 'Code on the new machine',
    stickTake: 'Add the machine by this stick',
    stickWorking: 'Writing the records on the stick… Don’t pull it out.',
    joinedStick:
      '{{name}} has joined the office. The records are on the stick: take it back to the new machine and plug it in.',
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
      'On the machine that founded the office, open Settings, Machines, and press “Add a machine”. Type the code that appears there.',
    code: 'Code',
    codeNeeded: 'A code has 8 letters and digits.',
    machineFirst: 'Second machine',
    address: 'Address of the other machine',
    addressHint: 'You can leave it empty. It is only needed where this machine doesn’t find the other by itself.',
    submit: 'Join the office',
    looking: 'Looking for the other machine…',
    compare: 'Does the machine of {{office}} show these same four words?',
    waiting: 'Waiting until somebody presses “The same” on the other machine…',
    opening: 'This machine has joined the office. Opening it…',
    failed: 'Not joined yet',
    byStick: 'The other machine is elsewhere, on no common network? Plug a stick in here.',
    useStick: 'Use {{stick}}',
    stickOut:
      'Take this stick to the machine that founded the office. There open Settings, Machines, Add a machine, press “Use a stick” and type the code:',
    stickBack:
      'When the stick is back, plug it in here and press the button that appears. You can turn this machine off meanwhile.',
    stickEnter: 'Join the office from {{stick}}',
    stickNotYet: 'The office’s answer isn’t on the stick yet. Take it to the other machine first.',
    arriving: 'The office’s records are coming: {{percent}} %',
    arrivingHow:
      'The office’s machine has to be on, or the stick from there plugged in here. Sign in by a code from there; you can start to work at once.',
  },
}

// What a province says when it invites communes, and an office when it joins, in both languages.

export const provinceVi = {
  invite: {
    title: 'Mời các xã',
    about:
      'Mỗi xã nhận một thư in có mã riêng. Xã giữ nguyên máy, tên và hồ sơ; những gì đã lưu từ trước cũng được gửi lên tỉnh.',
    state: {
      uninvited: 'chưa mời',
      invited: 'đã mời, mã dùng đến {{until}}',
      old: 'mã đã hết hạn {{until}}',
      waits: 'chờ chứng nhận, từ máy “{{machine}}”',
      joined: 'đã tham gia từ {{joined}}',
      'invited-anew': 'đã tham gia từ {{joined}}; mã mới dùng đến {{until}}',
    },
    count: {
      all: 'Tất cả',
      uninvited: 'Chưa mời',
      invited: 'Đã mời',
      old: 'Mã hết hạn',
      waits: 'Chờ chứng nhận',
      joined: 'Đã tham gia',
      forgotten: 'Chờ nhận lại',
    },
    forgotten: 'chờ được nhận lại sau khi khôi phục máy chủ',
    review: 'Xem để nhận lại',
    find: 'Tìm xã',
    nothing: 'Không có xã nào.',
    address: 'Địa chỉ để các xã kết nối tới máy chủ này',
    addressHint: 'Nên dùng tên miền; in trên thư.',
    days: 'Mã dùng trong',
    unit: 'ngày',
    all: 'Mời {{n}} xã chưa tham gia và in thư',
    print: 'In lại {{n}} thư còn hạn',
    one: 'Mời',
    again: 'Mã mới',
    refuse: 'Từ chối, gửi mã mới',
    letter: 'In thư',
    file: 'Lưu tệp',
    lost: 'Máy hỏng hoặc mất…',
    copied: 'Có máy khác dùng lại mã này {{n}} lần: mã có thể đã bị chép.',
    firewall: 'Tường lửa phải mở các cổng: {{ports}}.',
    waiting: '{{n}} văn phòng đang chờ chứng nhận',
    requests: 'USB đang cắm có {{n}} yêu cầu tham gia',
    waitingHow:
      'Gõ câu mật khẩu của khóa tỉnh một lần để chứng nhận tất cả. Nếu nghi không phải đúng xã, hãy gọi điện hỏi trước. Trong một giờ sau đó, ai gửi yêu cầu cũng được chứng nhận ngay.',
    away: 'Khóa của tỉnh không ở máy này: hãy cắm USB giữ khóa trước.',
    passphrase: 'Câu mật khẩu của khóa tỉnh',
    certify: 'Chứng nhận',
    admission: {
      on: {
        state: 'Nơi được mời tham gia ngay bằng mã trên thư. Chỉ nơi tham gia lần thứ hai mới phải chờ chứng nhận.',
        change: 'Tắt tự tiếp nhận',
        effect: 'Khóa tiếp nhận sẽ bị thu hồi. Nơi đã tham gia vẫn giữ nguyên; nơi mới sẽ chờ bạn chứng nhận.',
      },
      off: {
        state: 'Nơi nào gửi yêu cầu tham gia cũng phải chờ bạn chứng nhận.',
        change: 'Bật tự tiếp nhận',
        effect:
          'Máy chủ sẽ tự nhận nơi có thư mời còn hạn và chưa từng tham gia, bằng một khóa riêng không mở được dữ liệu nào. Ai chép được thư mà dùng trước cũng được nhận, nên hãy gửi thư như gửi tài liệu mật.',
      },
      heldHow:
        'Máy chủ đã lùi về trạng thái cũ, nên thư mời của họ có thể đã được dùng. Hãy gọi hỏi từng nơi có đúng máy của họ không, rồi gõ câu mật khẩu để chứng nhận tất cả.',
      waitingHow:
        'Nơi tham gia lần thứ hai cần người chứng nhận. Hãy gọi điện hỏi cho chắc, rồi gõ câu mật khẩu một lần để chứng nhận tất cả.',
    },
    certified: 'Đã chứng nhận {{n}} văn phòng.',
    answers: 'Đã ghi {{n}} câu trả lời lên USB: hãy gửi USB về xã.',
    open: 'Khóa của tỉnh đang mở đến {{until}}: xã nào gửi yêu cầu cũng được chứng nhận ngay.',
    lostTitle: 'Thay máy đã mất của {{name}}',
    lostIntro: 'Máy chính của văn phòng giữ khóa của văn phòng. Nếu nó mất hoặc hỏng:',
    lostBackup:
      'Xã còn bản sao lưu: khôi phục vào máy mới (vungxa restore). Khóa trở lại cùng bản sao lưu, không cần mã mới. Nếu bản sao lưu có từ trước khi kết nối với tỉnh, xã gõ lại mã cũ.',
    lostNew:
      'Không còn bản sao lưu: bấm nút dưới đây để in thư có mã mới. Trên máy mới, xã lập lại văn phòng của mình rồi gõ mã đó. Tỉnh chứng nhận khóa mới, và mọi hồ sơ đã tới tỉnh tự về máy.',
    lostStill: 'Mã mới không chặn máy cũ. Nếu có người đang giữ máy đó, hãy cắt nó ở máy chủ này: vungxa revoke.',
    lostMake: 'Tạo mã mới và in thư',
  },
  join: {
    title: 'Kết nối với tỉnh',
    hint: 'Kết nối văn phòng với máy chủ của tỉnh, bằng mã trên thư mời.',
    joined: 'Văn phòng đã kết nối với {{province}}.',
    joinedHow:
      'Dữ liệu lưu ở đây tự gửi lên tỉnh khi có mạng. Nơi không có mạng thì chuyển bằng USB. Hồ sơ chưa tới tỉnh có ghi chú bên cạnh.',
    moved: 'Tỉnh gửi mã mới?',
    movedHow: 'Nếu tỉnh gửi thư mời mới cho văn phòng, hãy gõ mã trên thư. Máy chủ chỉ đổi địa chỉ thì không cần mã.',
    about: 'Gõ hoặc quét dòng mã trên thư mời của tỉnh. Máy, tên và mọi hồ sơ giữ nguyên.',
    code: 'Mã trên thư mời',
    codeHint: 'Cả địa chỉ, dấu gạch chéo và các chữ. Chữ hoa hay thường đều được.',
    submit: 'Kết nối với tỉnh',
    working: 'Đang kết nối…',
    cannot: 'Khóa của văn phòng không ở máy này. Hãy làm việc này trên máy chính của văn phòng, máy đã lập văn phòng.',
    cannotLost:
      'Nếu máy đó đã mất: gọi tỉnh xin thư mời mới, lập lại văn phòng trên một máy mới, rồi gõ mã ở đó. Hồ sơ đã tới tỉnh tự về.',
    waiting: 'Đang chờ tỉnh chấp nhận, từ {{since}}',
    noLine: 'Máy này không có mạng?',
    noLineHow: 'Cắm USB rồi bấm nút. Gửi USB lên tỉnh; khi USB về, cắm lại và bấm lần nữa.',
    path: 'Đường dẫn tới thư mục của USB',
    byPath: 'Ghi hoặc nhận qua USB',
    stick: 'Ghi hoặc nhận qua {{place}}',
    written: 'Đã ghi yêu cầu vào USB. Hãy gửi USB đến tỉnh, rồi cắm lại ở đây.',
    agree: 'Kết nối với {{province}}',
    decline: 'Không kết nối',
    stop: 'Bỏ mã này',
  },
  foundProvince: {
    choose: 'Đây là máy chủ của tỉnh?',
    title: 'Lập máy chủ tỉnh',
    back: 'Lập văn phòng xã',
    about:
      'Máy này sẽ nhận hồ sơ của các xã trong tỉnh. Máy cần chạy liên tục và có địa chỉ để các xã kết nối tới. Nên dùng tên miền, để sau này dễ chuyển máy chủ.',
    province: 'Tỉnh, thành phố',
    needed: 'Chọn tỉnh.',
    document: 'Tài liệu cất két',
    documentWhy:
      'Một trang có mã khôi phục, khóa của tỉnh, câu mật khẩu của khóa đó, và cách dùng từng thứ. Hãy in ngay và cất vào két: lập máy chủ xong thì không in lại được.',
    print: 'In tài liệu',
    typeBack: 'Mã khôi phục ở mục 1 của bản in',
    submit: 'Lập máy chủ tỉnh',
  },
}

export const provinceEn = {
  invite: {
    title: 'Invite communes',
    about:
      'Each commune gets a printed letter with a code of its own. It keeps its machines, names and records; what it saved before goes up to the province too.',
    state: {
      uninvited: 'not invited',
      invited: 'invited, the code lasts until {{until}}',
      old: 'the code ended on {{until}}',
      waits: 'waits to be certified, from the machine “{{machine}}”',
      joined: 'joined on {{joined}}',
      'invited-anew': 'joined on {{joined}}; a new code lasts until {{until}}',
    },
    count: {
      all: 'All',
      uninvited: 'Not invited',
      invited: 'Invited',
      old: 'Old code',
      waits: 'Waiting',
      joined: 'Joined',
      forgotten: 'To take back',
    },
    forgotten: 'waits to be taken back after the server’s restore',
    review: 'Review',
    find: 'Find a commune',
    nothing: 'No communes.',
    address: 'Where communes call this server',
    addressHint: 'Preferably a DNS name; printed on the letters.',
    days: 'Codes last',
    unit: 'days',
    all: 'Invite communes that haven’t joined ({{n}}), and print',
    file: 'Save as a file',
    print: 'Print letters that still hold again ({{n}})',
    one: 'Invite',
    again: 'New code',
    refuse: 'Refuse, send a new code',
    letter: 'Print letter',
    lost: 'Lost machine…',
    copied: 'Another machine came with this code (times: {{n}}): it may have been copied.',
    firewall: 'The firewall has to let these ports in: {{ports}}.',
    waiting: 'Offices that wait to be certified: {{n}}',
    requests: 'Requests to join on the USB drive that is plugged in: {{n}}',
    waitingHow:
      'Type the passphrase of the province’s key once to certify all of them. If you doubt that it is the commune, call it first. For an hour after that, whoever joins is certified at once.',
    away: 'The province’s key isn’t on this machine: plug in the USB drive that holds it first.',
    passphrase: 'Passphrase of the province’s key',
    certify: 'Certify',
    admission: {
      on: {
        state:
          'Whoever is invited joins at once with the letter’s code. Only those who join a second time wait to be certified.',
        change: 'Turn admission off',
        effect: 'The admission key is revoked. Those who have joined stay, and new ones wait until you certify them.',
      },
      off: {
        state: 'Whoever asks to join waits until you certify them.',
        change: 'Turn admission on',
        effect:
          'The server admits whoever has a valid letter and has never joined, with a separate key that opens no data. Someone who copies a letter and uses it first is admitted too, so send the letters as confidential mail.',
      },
      heldHow:
        'The server has gone back in time, so their letters may have been used before. Ask each by telephone whether the machine is theirs, and then type the passphrase to certify all who wait.',
      waitingHow:
        'A second admission needs a person. Call them to make sure, and then type the passphrase once to certify all who wait.',
    },
    certified: 'Offices certified: {{n}}.',
    answers: 'Answers written on the USB drive: {{n}}. Send the drive back to the commune.',
    open: 'The province’s key is open until {{until}}: whoever joins is certified at once.',
    lostTitle: 'Replace the lost machine of {{name}}',
    lostIntro: 'An office’s main machine holds the office’s key. If it is lost or broken:',
    lostBackup:
      'There is a backup: restore it on a new machine (vungxa restore). The key comes back with it, and no new code is needed. If the backup is older than the joining, the office types its old code again.',
    lostNew:
      'There is no backup: press the button below to print a letter with a new code. On a new machine the commune founds its office again and types that code. The province certifies the new key, and all records that had reached the province come back by themselves.',
    lostStill:
      'A new code doesn’t shut the old machine out. If somebody has it, revoke it at this server: vungxa revoke.',
    lostMake: 'Make a new code and print',
  },
  join: {
    title: 'Join the province',
    hint: 'Connect the office to the province’s server, by the code on its letter.',
    joined: 'The office has joined {{province}}.',
    joinedHow:
      'What is saved here is sent whenever there is a connection. Where there is none, a USB drive carries it. A record that hasn’t reached the province says so.',
    moved: 'The province has sent a new code?',
    movedHow: 'If the province has sent a new invitation, type its code. A new address alone needs no code.',
    about: 'Type or scan the code on the province’s letter. Machines, names and all records stay as they are.',
    code: 'Code on the letter',
    codeHint: 'The address, the slash and the letters, in capitals or not.',
    submit: 'Join the province',
    working: 'Calling the province…',
    cannot:
      'The office’s key isn’t on this machine. Do this on the office’s main machine, where the office was founded.',
    cannotLost:
      'If that is lost: ask the province for a new invitation, found the office again on a new machine, and type the code there. Records that had reached the province come back.',
    waiting: 'Waiting to join since {{since}}',
    noLine: 'No network on this machine?',
    noLineHow:
      'Plug in a USB drive and press the button. Send the drive to the province; when it is back, plug it in and press again.',
    path: 'Path of the USB drive',
    byPath: 'Write to or take from the USB drive',
    stick: 'Write to or take from {{place}}',
    written: 'The request is on the USB drive. Send it to the province, then plug it in here again.',
    agree: 'Join {{province}}',
    decline: 'Don’t join',
    stop: 'Forget this code',
  },
  foundProvince: {
    choose: 'Is this a province’s server?',
    title: 'Found a province’s server',
    back: 'Found a commune’s office',
    about:
      'This machine will receive the records of the province’s communes, and invite them. It should always run, at an address that the communes can call. Give it a DNS name, so that it is easy to move.',
    province: 'Province or city',
    needed: 'Choose the province.',
    document: 'The document for the safe',
    documentWhy:
      'One page has the recovery code, the province’s key, that key’s passphrase, and how each is used. Print it now for the safe: it can’t be printed again once the server is founded.',
    print: 'Print the document',
    typeBack: 'The recovery code from part 1 of the printout',
    submit: 'Found the province’s server',
  },
}

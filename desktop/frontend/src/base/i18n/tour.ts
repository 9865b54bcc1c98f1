// The demo's page that chooses a role, and its tour, in both languages.
export const tourVi = {
  title: 'Dùng thử Vùng Xa',
  lead: 'Sổ sách của xã, dùng được cả khi mất mạng. Mọi thứ ở đây chạy trên máy của bạn; người và hồ sơ do máy sinh ra.',
  chooseRole: 'Chọn một vai',
  name: 'Tham quan',
  take: 'Hoặc tham quan trong mười phút',
  position: 'Bước {{n}}/{{of}}: {{title}}',
  type: 'Gõ:',
  next: 'Tiếp',
  passphrase: 'Khi trang hỏi câu mật khẩu của khóa tỉnh hay khóa trung ương, hãy gõ “{{passphrase}}”.',
  overview: 'Các vai và các bước',
  roles: {
    officer: { name: 'Cán bộ xã', does: 'Tiếp dân, giải quyết hồ sơ' },
    chairman: { name: 'Chủ tịch xã', does: 'Ký duyệt, chỉ đạo, xem việc trễ' },
    province: { name: 'Tỉnh', does: 'Theo dõi mười hai xã' },
    centre: { name: 'Trung ương', does: 'Chỉ đạo và theo dõi ba tỉnh' },
    citizen: { name: 'Người dân', does: 'Tra cứu hồ sơ, xem dữ liệu mở' },
  },
  steps: {
    receive: 'Tiếp nhận hồ sơ',
    merge: 'Hai máy cùng sửa một hồ sơ',
    people: 'Không bỏ sót ai',
    morning: 'Buổi sáng của chủ tịch',
    communes: 'Xã nào cần giúp',
    register: 'Sổ do tỉnh tự tạo',
    centre: 'Những gì lên tới trung ương',
    loop: 'Một chỉ đạo từ trung ương tới xã',
    citizen: 'Người dân tra cứu từ nhà',
  },
  stops: {
    receive: {
      go: 'Tới quầy một cửa',
      text: 'Tìm thủ tục, điền một họ tên, bấm F4 để đánh dấu đủ giấy tờ rồi lưu. Khi máy hỏi thêm, bấm Để sau.',
      type: 'khai sinh',
    },
    laptop: {
      go: 'Sửa trên máy xách tay',
      text: 'Ở bước này máy xách tay bị ngắt mạng. Sửa ô Chủ hồ sơ rồi lưu.',
      type: 'Giàng Thị Mái',
    },
    box: {
      go: 'Sửa ở trụ sở',
      text: 'Máy ở trụ sở chưa biết việc đó. Sửa ô Chủ hồ sơ thành tên khác rồi lưu.',
      type: 'Giàng Thị Mải',
    },
    merge: {
      go: 'Nối mạng lại',
      text: 'Hai máy gặp lại nhau. Nếu bạn đã sửa tên ở cả hai máy, cả hai tên đều còn: hãy chọn tên đúng.',
    },
    people: {
      go: 'Xem các hộ dân',
      text: 'Máy chỉ ra ai đủ tuổi mà chưa có trợ cấp, ai đã mất mà còn trong danh sách chi trả, ai bị ghi hai lần. Bấm phím / để tìm một người, không cần dấu.',
      type: 'lo van son',
    },
    morning: {
      go: 'Vào vai chủ tịch',
      text: 'Đầu trang cho thấy hồ sơ đất đai đang dồn lại. Ở mục Chờ duyệt, hãy trả lại một việc kèm ý kiến.',
      type: 'Cần bổ sung số liệu',
    },
    communes: {
      go: 'Xem các xã',
      text: 'Tỉnh thấy xã nào im lặng và vì sao. Tìm xã của bạn, rồi bấm vào dòng của xã để xem các máy.',
      type: 'bao lam',
    },
    register: {
      go: 'Thêm một hộ',
      text: 'Tỉnh tạo sổ “Hộ cần sửa nhà” mà không cần lập trình, và xã đã nhận được. Điền ô Chủ hộ rồi lưu.',
      type: 'Vàng A Páo',
    },
    centre: {
      go: 'Tới trung ương',
      text: 'Trung ương nhận số liệu, ở mục Tổng quan, và chỉ những hồ sơ tỉnh chọn gửi. Bấm phím / để tìm phản ánh về rác.',
      type: 'rac',
    },
    direct: {
      go: 'Ra chỉ đạo',
      text: 'Bấm Ra chỉ đạo, ghi nội dung và người chịu trách nhiệm, rồi ban hành cho các tỉnh.',
      type: 'Không để hồ sơ quá hạn',
    },
    pass: {
      go: 'Chuyển xuống xã',
      text: 'Chỉ đạo chờ tỉnh quyết định (nếu chưa có, mở Các vai và các bước, chọn Ra chỉ đạo). Bấm Xem và chuyển, chọn xã của bạn rồi chuyển.',
      type: 'bao lam',
    },
    acknowledge: {
      go: 'Nhận ở xã',
      text: 'Chỉ đạo đã tới xã, ghi rõ là của trung ương. Hãy mở ra và xác nhận đã nhận.',
    },
    follow: {
      go: 'Trở lại trung ương',
      text: 'Mở chỉ đạo của bạn để xem tỉnh nào đã chuyển. Chỉ đạo tháng trước có số liệu trước và sau của từng tỉnh.',
    },
    citizen: {
      go: 'Tra cứu hồ sơ',
      text: 'Mã trên phiếu hẹn cho biết hồ sơ đã tới đâu, không lộ tên ai. Hãy chép mã này trước khi mở trang.',
      type: '{{code}}',
    },
  },
}

export const tourEn: typeof tourVi = {
  title: 'Try Vùng Xa',
  lead: 'Records for commune offices that work offline. All of this runs on your computer. The people and records are generated, and what they say is in Vietnamese.',
  chooseRole: 'Choose a role',
  name: 'Tour',
  take: 'Or take the ten-minute tour',
  position: 'Step {{n}} of {{of}}: {{title}}',
  type: 'Type:',
  next: 'Next',
  passphrase: "If a page asks for the passphrase of the province's or the centre's key, it is “{{passphrase}}”.",
  overview: 'Roles and steps',
  roles: {
    officer: { name: 'Officer', does: 'Receives citizens and handles dossiers' },
    chairman: { name: 'Chairman', does: 'Signs, directs and sees what is late' },
    province: { name: 'Province', does: 'Looks after twelve communes' },
    centre: { name: 'Centre', does: 'Directs and follows three provinces' },
    citizen: { name: 'Citizen', does: 'Looks up a dossier, or open data' },
  },
  steps: {
    receive: 'Receive a citizen',
    merge: 'Two machines edit one dossier',
    people: 'Leave nobody out',
    morning: "The chairman's morning",
    communes: 'See which commune needs help',
    register: "Use a register of the province's own",
    centre: 'See what reaches the centre',
    loop: 'Follow a directive to a commune and back',
    citizen: 'Look up a dossier from home',
  },
  stops: {
    receive: {
      go: 'Go to the counter',
      text: 'Search for the procedure, enter any name, tick the papers with F4 and save. When asked for more, press Later.',
      type: 'birth registration',
    },
    laptop: {
      go: 'Edit on the laptop',
      text: 'For this step the laptop is offline. Change the Applicant and save.',
      type: 'Giang Thi May',
    },
    box: {
      go: 'Edit at the office',
      text: "The office's machine hasn't heard of that. Change the Applicant to another name and save.",
      type: 'Giang Thi My',
    },
    merge: {
      go: 'Reconnect',
      text: 'The two machines meet again. If you changed the name on both, both are kept: choose the right one.',
    },
    people: {
      go: 'See the households',
      text: 'These people are owed a pension, have died and may still be paid, or are listed twice. Press / to find anyone, without typing accents.',
      type: 'lo van son',
    },
    morning: {
      go: 'Be the chairman',
      text: 'The page has found that dossiers in “Đất đai” (land) are piling up. Under To approve, send something back with a note.',
      type: 'Please add the figures',
    },
    communes: {
      go: 'See the communes',
      text: 'The province sees who is silent, and why. Search for your commune, and click its row to see its machines.',
      type: 'bao lam',
    },
    register: {
      go: 'Add a household',
      text: 'The province made this register of homes to repair without programming. Fill in “Chủ hộ” (head of household) and save.',
      type: 'Vang A Pao',
    },
    centre: {
      go: 'Go to the centre',
      text: 'The centre gets figures, under Overview, and only the records that a province chooses to send. Press / to search them for “rác” (waste).',
      type: 'rac',
    },
    direct: {
      go: 'Direct the provinces',
      text: 'Begin a directive on this figure, say what to do and who answers for it, and issue it.',
      type: 'Clear the overdue dossiers',
    },
    pass: {
      go: 'Pass it on',
      text: 'It waits for the province to decide. (If nothing waits, choose Direct the provinces under Roles and steps.) Press Read and pass on, choose your commune, and pass it on.',
      type: 'bao lam',
    },
    acknowledge: {
      go: 'Receive it',
      text: "It has reached the commune, marked as the centre's. Open it, and acknowledge it.",
    },
    follow: {
      go: 'Return to the centre',
      text: "Open your directive to see who has passed it on. Last month's shows each province before and after.",
    },
    citizen: {
      go: 'Look it up',
      text: 'The code on a slip shows how far a dossier is, and names nobody. Copy this one before you open the page.',
      type: '{{code}}',
    },
  },
}

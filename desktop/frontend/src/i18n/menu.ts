// Words of the menu's entries, and of the page about this machine.
export const menuVi = {
  machine: {
    title: 'Máy này',
    lines: 'Nối với',
    alone: 'Máy này chưa nối với máy nào. Mọi việc vẫn được lưu ở đây.',
    keeping: 'Giữ dữ liệu',
  },
  other: {
    given: 'Việc đã giao',
    inbox: 'Việc cần xem',
    inboxHint: 'Chỗ hai máy ghi khác nhau, hoặc việc đến muộn, cần người quyết định.',
    stick: 'Mang bằng USB',
    stickHint: 'Gửi và nhận dữ liệu bằng thẻ nhớ khi không có đường truyền.',
    machine: 'Máy này',
    machineHint: 'Các đường truyền, việc chưa tới tỉnh, và cách dữ liệu được giữ.',
    settings: 'Cài đặt',
    settingsHint: 'Văn phòng, cán bộ, danh mục, giờ làm việc.',
    demo: 'Trình diễn',
    demoHint: 'Cắt và nối đường truyền để xem mọi việc vẫn chạy.',
  },
}

export const menuEn = {
  machine: {
    title: 'This machine',
    lines: 'Lines',
    alone: 'This machine isn’t connected to any other. Everything is saved here all the same.',
    keeping: 'How the data are kept',
  },
  other: {
    given: 'Tasks given',
    inbox: 'Needs a decision',
    inboxHint: 'Where two machines wrote different things, or something came late, a person decides.',
    stick: 'Carry by USB',
    stickHint: 'Send and receive data on a memory stick when there is no line.',
    machine: 'This machine',
    machineHint: 'Its lines, what hasn’t reached the province, and how the data are kept.',
    settings: 'Settings',
    settingsHint: 'The office, its officers, lists and hours.',
    demo: 'Demo',
    demoHint: 'Cut and restore lines, and see that work goes on.',
  },
}

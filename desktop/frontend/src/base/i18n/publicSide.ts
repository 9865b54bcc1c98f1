// The words of the settings of a province's public side.
export const publicSideVi = {
  webSettings: {
    page_name: {
      label: 'Tên miền của trang này',
      hint: 'Khi cán bộ mở trang qua HTTPS bằng reverse proxy. Để trống là tắt. Sau khi đổi, tên cũ không mở được trang nữa.',
    },
    public: { label: 'Cổng của trang công khai', hint: 'Địa chỉ IP kèm cổng, ví dụ 127.0.0.1:8742. Để trống là tắt.' },
    public_proxies: {
      label: 'Proxy ở máy khác',
      hint: 'Địa chỉ IP hoặc dải mạng. Để trống nếu proxy chạy trên máy này.',
    },
  },
  publicSide: {
    off: 'Đang tắt trên máy chủ này',
    noAddress: 'Đã bật, chưa có địa chỉ',
    turnOn: 'Để bật, gõ 127.0.0.1:8742 vào ô cổng bên dưới, rồi trỏ máy chủ web (proxy) tới cổng đó.',
    failed: 'Đã bật, nhưng chưa mở được cổng',
    serving: 'Đang bật trên máy chủ này, tại {{listen}}',
    members: 'Nếu tỉnh có nhiều máy chủ, hãy bật và kiểm tra trên từng máy.',
    promised: 'Các xã vẫn in địa chỉ bên dưới lên phiếu hẹn.',
    field: 'Địa chỉ in trên phiếu hẹn',
    fieldHint: 'Nên ngắn, và hãy mở thử bằng điện thoại trước khi gửi. Để trống thì phiếu không in mã tra cứu.',
    keepOld: 'Các phiếu đã phát vẫn ghi {{address}}. Hãy giữ địa chỉ đó hoạt động tới khi trả xong các hồ sơ ấy.',
    open: 'Mở trang tra cứu',
    learned: '{{learned}}/{{all}} xã đã nhận địa chỉ này để in lên phiếu',
    ended: '{{learned}}/{{all}} xã đã ngừng in mã tra cứu',
    behind: 'Các xã còn lại sẽ nhận ở lần đồng bộ tới, hoặc qua USB.',
    older: 'Nếu lâu không xác nhận, xã cần cập nhật chương trình.',
    communes: 'Các xã và địa chỉ tra cứu',
    states: { queued: 'Chưa nhận', arrived: 'Đã nhận, chưa xác nhận', answered: 'Đã áp dụng' },
  },
}

export const publicSideEn: typeof publicSideVi = {
  webSettings: {
    page_name: {
      label: 'The name of this page',
      hint: 'For officers who open it over HTTPS through a reverse proxy. Empty turns that off. After a change, the old name no longer opens the page.',
    },
    public: {
      label: 'Port of the public side',
      hint: 'An IP address with a port, such as 127.0.0.1:8742. Empty turns it off.',
    },
    public_proxies: {
      label: 'Proxies on other machines',
      hint: 'IP addresses or networks. Leave it empty if the proxy runs on this machine.',
    },
  },
  publicSide: {
    off: 'Off on this server',
    noAddress: 'On, without an address',
    turnOn: 'To turn it on, enter 127.0.0.1:8742 as its port below, and point your reverse proxy at that port.',
    failed: 'On, but its port can’t be opened',
    serving: 'On at this server, at {{listen}}',
    members: 'If the province has several servers, turn it on and check it on each.',
    promised: 'The communes still print the address below on their slips.',
    field: 'The address on slips',
    fieldHint: 'Keep it short, and try it on a phone before you send it. If it is empty, slips have no look-up code.',
    keepOld: 'Slips that were handed out name {{address}}. Keep that working until their dossiers are finished.',
    open: 'Open the look-up page',
    learned:
      '{{learned}} of {{all}} {{all, plural(one: commune; other: communes)}} {{learned, plural(one: prints; other: print)}} this address',
    ended:
      '{{learned}} of {{all}} {{all, plural(one: commune; other: communes)}} {{learned, plural(one: has; other: have)}} stopped printing look-up codes',
    behind: 'The others get it at their next sync, or by USB drive.',
    older: 'If it doesn’t confirm soon, its program needs an update.',
    communes: 'Communes and the look-up address',
    states: { queued: 'Not received', arrived: 'Received, not confirmed', answered: 'Applied' },
  },
}

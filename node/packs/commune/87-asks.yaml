# What the province and an office ask of each other. Package node/server/requests alone writes it.

collections:
  # One record for each office that was asked. Dot is the same in all of them.
  - id: province_asks
    label: {vi: Tỉnh hỏi, en: The province asks}
    place: settings
    kept_by: asks
    from: province
    title: Loai
    columns: [Han, Loai, NguoiHoi]
    sort: {field: Han, desc: true}
    fields:
      - {id: 1, name: Dot, label: {vi: Đợt, en: Round}, type: text, max: 32, required: true}
      - {id: 2, name: Loai, label: {vi: Loại, en: Kind}, type: text, max: 32, required: true}
      - {id: 3, name: NoiDung, label: {vi: Nội dung, en: Text}, type: multiline, max: 2000}
      - {id: 4, name: Han, label: {vi: Hạn, en: Due}, type: date, required: true, sortable: true}
      - {id: 5, name: NguoiHoi, label: {vi: Người hỏi, en: Asked by}, type: text, max: 100}
      - {id: 6, name: DaRut, label: {vi: Đã thu hồi, en: Withdrawn}, type: bool, policy: lww}
    sections:
      - label: {vi: Tỉnh hỏi, en: The province asks}
        fields: [Dot, Loai, NoiDung, Han, NguoiHoi, DaRut]

  # Each reply is a record of its own, so two officers or machines never conflict.
  - id: ask_replies
    label: {vi: Trả lời tỉnh, en: Replies to the province}
    place: settings
    kept_by: asks
    title: NguoiTraLoi
    columns: [KetQua, NguoiTraLoi]
    sort: {field: KetQua}
    fields:
      - {id: 1, name: Dot, label: {vi: Đợt, en: Round}, type: text, max: 32, required: true}
      - {id: 2, name: KetQua, label: {vi: Kết quả, en: Outcome}, type: text, max: 32, required: true, sortable: true}
      - {id: 3, name: NoiDung, label: {vi: Nội dung, en: Text}, type: multiline, max: 2000}
      - {id: 4, name: NguoiTraLoi, label: {vi: Người hoặc máy trả lời, en: Officer or machine}, type: text, max: 200}
      - {id: 5, name: May, label: {vi: Mã máy, en: Machine's number}, type: text, max: 32}
      - {id: 6, name: TinhTrang, label: {vi: Tình trạng máy, en: The machine's state}, type: multiline, max: 8000}
      - {id: 7, name: SaoLuuTruoc, label: {vi: Mốc của lần sao lưu trước, en: Time of the previous backup}, type: text, max: 32}
    sections:
      - label: {vi: Trả lời, en: Reply}
        fields: [Dot, KetQua, NoiDung, NguoiTraLoi, May, TinhTrang, SaoLuuTruoc]

  - id: help_requests
    label: {vi: Nhờ giúp, en: Requests for help}
    place: settings
    kept_by: asks
    title: NguoiHoi
    columns: [NguoiHoi, Trang]
    sort: {field: NguoiHoi}
    fields:
      - {id: 1, name: NoiDung, label: {vi: Nội dung, en: Text}, type: multiline, max: 2000, required: true}
      - {id: 2, name: NguoiHoi, label: {vi: Người nhờ, en: Asked by}, type: text, max: 100, sortable: true}
      - {id: 3, name: TenDangNhap, label: {vi: Tên đăng nhập, en: Sign-in name}, type: text, max: 32}
      - {id: 4, name: Trang, label: {vi: Trang, en: Page}, type: text, max: 100}
      - {id: 5, name: TinhTrang, label: {vi: Tình trạng máy, en: The machine's state}, type: multiline, max: 8000}
      - {id: 6, name: TraLoi, label: {vi: Trả lời, en: Answer}, type: multiline, max: 2000, from: province, policy: lww}
      - {id: 7, name: NguoiTraLoi, label: {vi: Người trả lời, en: Answered by}, type: text, max: 100, from: province, policy: lww}
      - {id: 8, name: TraLoiLuc, label: {vi: Trả lời lúc, en: Answered at}, type: datetime, from: province, policy: lww}
      - {id: 9, name: DaDoc, label: {vi: Đã đọc câu trả lời viết lúc, en: Has read the answer of}, type: datetime, policy: lww}
    sections:
      - label: {vi: Nhờ giúp, en: Request for help}
        fields: [NoiDung, NguoiHoi, TenDangNhap, Trang, TinhTrang, TraLoi, NguoiTraLoi, TraLoiLuc, DaDoc]

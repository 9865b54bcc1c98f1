# Letters (đơn thư). No source gave their terms: an officer types the deadline until the office sets one.

code_lists:
  LoaiDon:
    label: {vi: Loại đơn, en: Kind of letter}
    source: Theo đặc tả công bố của một phần mềm điều hành cấp xã (2026); chưa có văn bản gốc
    confidence: S
    items:
      - {code: complaint, label: {vi: Khiếu nại, en: Complaint}}
      - {code: denunciation, label: {vi: Tố cáo, en: Denunciation}}
      - {code: request, label: {vi: "Kiến nghị, đề nghị", en: Request}}

  TrangThaiDon:
    label: {vi: Trạng thái đơn thư, en: Letter status}
    source: Theo đặc tả công bố của một phần mềm điều hành cấp xã (2026); chưa có văn bản gốc
    confidence: S
    items:
      - {code: new, label: {vi: Mới nhận, en: New}}
      - {code: assigned, label: {vi: Đã phân công, en: Assigned}}
      - {code: doing, label: {vi: Đang giải quyết, en: In progress}}
      - {code: resolved, label: {vi: Đã giải quyết, en: Resolved}}
      - {code: passed, label: {vi: Đã chuyển cấp trên, en: Passed up}}
      - {code: kept, label: {vi: Lưu đơn, en: Kept without action}}

collections:
  - id: letters
    label: {vi: Đơn thư, en: Letters}
    title: NoiDung
    code: So
    code_prefix: ĐT
    status: TrangThai
    assigned: NguoiLam
    columns: [So, NguoiGui, NoiDung, Loai, Han, TrangThai]
    sort: {field: NgayNhan, desc: true}
    asks: [NguoiGui, SoDienThoai, DiaChi, Thon, Loai, Han, NoiDung, VeCanBo]
    kpi: {received: NgayNhan, resolved: NgayXong, due: Han, closed: [resolved, passed, kept]}
    starts: new
    person: {name: NguoiGui, phone: SoDienThoai, address: DiaChi}
    work: {department: BoPhan, hamlet: Thon, kind: Loai, by: NguoiVaoSo, with: PhoiHop, first: HanDau}
    secret: {flag: HanChe, about: VeCanBo, when: [{field: Loai, in: [denunciation]}], roles: [lanh-dao, tinh-giam-sat]}
    book: {date: NgayNhan, later: [BoPhan, NguoiLam]}
    printed:
      title: {vi: Sổ theo dõi đơn thư, en: Register of letters}
      columns:
        - {field: So}
        - {field: NgayNhan}
        - {field: NguoiGui, label: {vi: Họ tên người gửi, en: Sender}}
        - {field: DiaChi}
        - {field: Loai}
        - {field: NoiDung, label: {vi: Tóm tắt nội dung, en: Summary}}
        - {field: NguoiLam}
        - {field: Han}
        - {field: TrangThai}
        - {field: TraLoi, label: {vi: Kết quả giải quyết, en: Outcome}}
    moves:
      - {id: start, label: {vi: Thụ lý, en: Start}, from: [assigned], to: doing}
      - {id: resolve, label: {vi: Trả lời, en: Answer}, from: [assigned, doing], to: resolved, asks: [TraLoi], sets: [NgayXong]}
      - {id: assign, label: {vi: Phân công, en: Assign}, from: [new, assigned, doing], to: assigned, asks: [NguoiLam], offers: [BoPhan, Han]}
      - {id: extend, label: {vi: Gia hạn, en: Extend}, from: [new, assigned, doing], asks: [Han, LyDo], clock: extend}
      - {id: pass, label: {vi: Chuyển cấp trên, en: Pass up}, from: [new, assigned, doing], to: passed, asks: [LyDo], sets: [NgayXong]}
      - {id: keep, label: {vi: Lưu đơn, en: Keep without action}, from: [new, assigned, doing], to: kept, asks: [LyDo], sets: [NgayXong]}
    database: [So, Loai, TrangThai, BoPhan, Thon, NgayNhan, Han, HanDau, NgayXong, _received, _resolved, _due, _first_due, _closed, _extended]
    privacy:
      personal: [NoiDung, TraLoi, LyDo]
      disclosed: [So, Loai, Thon, NoiDung, NgayNhan, NgayXong, TrangThai, TraLoi]
      keep: while_open
    fields:
      - {id: 1, name: So, label: {vi: Số, en: Number}, type: text, max: 64, generated: yearly, sortable: true, search: true, policy: serial,
         hint: {vi: "Cấp tự động: 12-1/2026 là số 12 của quyển 1 năm 2026", en: "Given by the machine: 12-1/2026 is number 12 of book 1 of 2026"}}
      - {id: 2, name: NguoiGui, label: {vi: Người gửi, en: Sender}, type: text, person: true, sortable: true, search: true, policy: review}
      - {id: 3, name: SoDienThoai, label: {vi: Số điện thoại, en: Telephone}, type: text, max: 32, search: true}
      - {id: 4, name: DiaChi, label: {vi: Địa chỉ, en: Address}, type: text, max: 300, search: true}
      - {id: 5, name: Thon, label: {vi: "Thôn, tổ dân phố", en: Hamlet}, type: code, list: Thon, filter: true, sortable: true}
      - {id: 6, name: Loai, label: {vi: Loại đơn, en: Kind}, type: code, list: LoaiDon, filter: true, sortable: true, required: true, policy: review,
         hint: {vi: "Đơn tố cáo luôn hạn chế người xem. Nếu tố cáo lãnh đạo, phải ghi tên ở ô “Về cán bộ”",
           en: "Denunciations are always restricted. To keep one from a leader, fill in “About the officer”"}}
      - {id: 7, name: NoiDung, label: {vi: Nội dung, en: Content}, type: multiline, required: true, search: true, policy: review}
      - {id: 8, name: NgayNhan, label: {vi: Ngày nhận, en: Received}, type: datetime, filter: true, sortable: true, policy: review}
      - {id: 9, name: Han, label: {vi: Hạn, en: Due}, type: datetime, filter: true, sortable: true, policy: review,
         hint: {vi: "Hãy ghi hạn, trừ khi xã đã đặt thời hạn cho đơn thư trong Cài đặt", en: "Type it, unless the office has set a term for letters"}}
      - {id: 10, name: HanDau, label: {vi: Hạn ban đầu, en: First deadline}, type: datetime, policy: min,
         hint: {vi: Hạn trước khi gia hạn; đúng hạn hay trễ hạn được tính theo hạn này, en: Kept when the deadline is put off; on time is measured by it}}
      - {id: 11, name: NgayXong, label: {vi: Ngày giải quyết, en: Resolved}, type: datetime, filter: true, sortable: true, policy: review}
      - {id: 12, name: TrangThai, label: {vi: Trạng thái, en: Status}, type: code, list: TrangThaiDon, filter: true, sortable: true, policy: review}
      - {id: 13, name: BoPhan, label: {vi: Bộ phận, en: Department}, type: code, list: BoPhan, filter: true, sortable: true}
      - {id: 14, name: NguoiLam, label: {vi: Người giải quyết, en: Given to}, type: code, list: CanBo, filter: true, sortable: true, policy: review}
      - {id: 15, name: PhoiHop, label: {vi: Người phối hợp, en: Helping}, type: list, list: CanBo, max: 64, kind: set}
      - {id: 16, name: NguoiVaoSo, label: {vi: Người vào sổ, en: Entered by}, type: code, list: CanBo, filter: true,
         hint: {vi: Nếu để trống thì ghi tên bạn, en: "Left empty in a new record, it is you"}}
      - {id: 17, name: TraLoi, label: {vi: Trả lời, en: Answer}, type: multiline, search: true, policy: review}
      - {id: 18, name: LyDo, label: {vi: Lý do, en: Reason}, type: text, max: 500,
         hint: {vi: "Khi gia hạn, tạm dừng, trả lại hoặc chuyển đi", en: "For extending, pausing, sending back or passing on"}}
      - {id: 19, name: HanChe, label: {vi: Hạn chế người xem, en: Restricted}, type: bool, policy: max,
         hint: {vi: "Chỉ lãnh đạo và người được giao xử lý mới xem được. Biểu đã điền từ tệp kèm theo sẽ bị xóa hẳn.",
           en: "Only leaders and those named to work on it see it. Forms filled in from its files are erased."}}
      - {id: 20, name: VeCanBo, label: {vi: Về cán bộ, en: About the officer}, type: code, list: CanBo, policy: review,
         hint: {vi: "Người này không đọc được nội dung trên trang của mình, nhưng có thể đoán là có việc qua số liệu",
           en: "This officer's pages don't show its text, but the numbers may suggest that it exists"}}
      - {id: 60, name: TepDinhKem, label: {vi: Tệp, en: Files}, type: files, kind: set, kept_by: files}
      - {id: 62, name: GiaHanLuc, label: {vi: Gia hạn lúc, en: Extended at}, type: datetime, policy: min, kept_by: extensions}
      - {id: 63, name: CacBuoc, label: {vi: Các bước, en: Steps}, type: list, max: 8000, kept_by: steps}
      - {id: 95, name: LyDoDinhChinh, label: {vi: Lý do đính chính, en: Reason for the correction}, type: text,
         max: 500, kept_by: corrections}
      - {id: 98, name: CacLanKetThuc, label: {vi: Các lần kết thúc trước, en: Earlier endings}, type: list, max: 1000,
         kept_by: reopenings}
      - {id: 99, name: MoLaiLuc, label: {vi: Mở lại lúc, en: Reopened at}, type: datetime, sortable: true,
         kept_by: reopenings}
    sections:
      - label: {vi: Đơn thư, en: Letter}
        fields: [NguoiGui, SoDienThoai, DiaChi, Thon, Loai, Han, NoiDung, HanChe, VeCanBo]
      - label: {vi: Giải quyết, en: Handling}
        fields: [So, TrangThai, NgayNhan, BoPhan, NguoiLam, NguoiVaoSo, HanDau, NgayXong, LyDo, PhoiHop, TraLoi]
    checks:
      - id: due-before-received
        order: [NgayNhan, Han]
        severity: flag
        message: {vi: "Hạn trước ngày nhận đơn; hãy xem lại hạn", en: "Due before it arrived; check the deadline"}

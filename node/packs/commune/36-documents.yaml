# Incoming documents (văn bản đến). A record's history is the trace of who passed it to whom.

code_lists:
  LoaiVanBan:
    label: {vi: Loại văn bản, en: Kind of document}
    confidence: "?"
    open: true
    items:
      - {code: Công văn, label: {vi: Công văn, en: Official letter}}
      - {code: Quyết định, label: {vi: Quyết định, en: Decision}}
      - {code: Kế hoạch, label: {vi: Kế hoạch, en: Plan}}
      - {code: Thông báo, label: {vi: Thông báo, en: Notice}}
      - {code: Công điện, label: {vi: Công điện, en: Dispatch}}
      - {code: Giấy mời, label: {vi: Giấy mời, en: Invitation}}
      - {code: Kiến nghị của Mặt trận, label: {vi: Kiến nghị của Mặt trận, en: Recommendation of the Fatherland Front}}

  DoKhan:
    label: {vi: Độ khẩn, en: Urgency}
    confidence: "?"
    open: true
    items:
      - {code: Thường, label: {vi: Thường, en: Normal}}
      - {code: Khẩn, label: {vi: Khẩn, en: Urgent}}
      - {code: Thượng khẩn, label: {vi: Thượng khẩn, en: Very urgent}}
      - {code: Hỏa tốc, label: {vi: Hỏa tốc, en: Immediate}}

  TrangThaiVanBan:
    label: {vi: Trạng thái văn bản, en: Document status}
    confidence: "?"
    open: true
    items:
      - {code: new, label: {vi: Mới đến, en: New}}
      - {code: assigned, label: {vi: Đã chuyển xử lý, en: Passed on}}
      - {code: done, label: {vi: Đã xử lý, en: Done}}
      - {code: kept, label: {vi: Lưu để biết, en: Filed}}
      - {code: returned, label: {vi: Đã trả lại, en: Returned}}

collections:
  - id: documents
    label: {vi: Văn bản đến, en: Incoming documents}
    title: TrichYeu
    same:
      - {fields: [SoVanBan, NgayVanBan], unless: [CoQuan]}
      - {fields: [SoVanBan, TrichYeu], unless: [CoQuan, NgayVanBan]}
      - {fields: [TepChinh], unless: [SoVanBan]}
    code: So
    code_prefix: VB
    status: TrangThai
    assigned: NguoiLam
    columns: [SoDen, So, SoVanBan, TrichYeu, CoQuan, Han, TrangThai]
    sort: {field: NgayDen, desc: true}
    asks: [TrichYeu, SoVanBan, NgayVanBan, CoQuan, Loai, DoKhan, Han]
    kpi: {received: NgayDen, resolved: NgayXong, due: Han, closed: [done, kept, returned], dropped: {returned: {vi: Đã trả lại, en: Returned}}}
    starts: new
    work: {department: BoPhan, kind: DoKhan, type: Loai, by: NguoiVaoSo, with: PhoiHop, first: HanDau}
    numbering: {number: SoDen, date: NgayDen, asked: XinSoLuc, series: DaySo, sender: NoiGui, entered: VaoSoLuc}
    book:
      date: NgayDen
      later: [SoDen, BoPhan, NguoiLam]
      printed: # Nghị định 30/2020/NĐ-CP, Phụ lục IV, mục VI
        title: {vi: Sổ đăng ký văn bản đến, en: Register of incoming documents}
        columns:
          - {field: NgayDen}
          - {field: So}
          - {field: CoQuan, label: {vi: Tác giả, en: Issuer}}
          - {field: SoVanBan, label: {vi: "Số, ký hiệu văn bản", en: Number and symbol}}
          - {field: NgayVanBan, label: {vi: Ngày tháng văn bản, en: Date}}
          - {field: TrichYeu, after: Loai, label: {vi: Tên loại và trích yếu nội dung văn bản, en: Kind and subject}}
          - {field: NguoiLam, after: BoPhan, label: {vi: Đơn vị hoặc người nhận, en: Unit or officer who received it}}
          - {field: NgayChuyen}
          - {text: " ", label: {vi: Ký nhận, en: Signature}}
          - {field: YKien, label: {vi: Ghi chú, en: Note}}
    printed:
      title: {vi: Bảng theo dõi văn bản đến, en: Tracking list of incoming documents}
      columns:
        - {field: NgayDen}
        - {field: SoDen}
        - {field: So}
        - {field: CoQuan, label: {vi: Tác giả, en: Issuer}}
        - {field: SoVanBan}
        - {field: NgayVanBan}
        - {field: Loai, label: {vi: Tên loại, en: Kind}}
        - {field: TrichYeu, label: {vi: Trích yếu nội dung, en: Summary}}
        - {field: BoPhan, label: {vi: Đơn vị nhận, en: Department}}
        - {field: NguoiLam, label: {vi: Người nhận, en: Passed to}}
        - {field: NgayChuyen}
        - {field: YKien, label: {vi: Ghi chú, en: Note}}
    moves:
      - {id: register, label: {vi: Vào sổ, en: Register}, from: [new], sets: [VaoSoLuc],
         if: [{field: NoiGui, set: true}, {field: VaoSoLuc, set: false}, {field: SoDen, set: false}]}
      - {id: finish, label: {vi: Xử lý xong, en: Finish}, from: [assigned], to: done, sets: [NgayXong]}
      - {id: assign, label: {vi: Chuyển xử lý, en: Pass on}, from: [new, assigned], to: assigned, offers: [BoPhan, NguoiLam, YKien], sets: [NgayChuyen]}
      - {id: extend, label: {vi: Gia hạn, en: Extend}, from: [new, assigned], asks: [Han, LyDo], clock: extend}
      - {id: keep, label: {vi: Lưu để biết, en: File}, from: [new, assigned], to: kept, sets: [NgayXong]}
      - {id: return, label: {vi: Trả lại nơi gửi, en: Return to the sender}, from: [new], to: returned, asks: [LyDo], sets: [NgayXong],
         if: [{field: NoiGui, set: true}, {field: VaoSoLuc, set: false}, {field: SoDen, set: false}]}
    database: [So, SoDen, Loai, DoKhan, TrangThai, BoPhan, NgayVanBan, NgayDen, Han, HanDau, NgayXong, _received, _resolved, _due, _first_due, _closed, _extended]
    privacy:
      personal: [NoiDungTep, TepChinh, TepDaDoc, ChoDoc, CoQuan, TrichYeu, YKien, LyDo]
      not_personal: [SoVanBan, SoDen, NoiGui, LanGui, TraLoiCho]
    fields:
      - {id: 1, name: So, label: {vi: Số đến, en: Number}, type: text, max: 64, generated: yearly, sortable: true, search: true, policy: serial,
         hint: {vi: "Cấp tự động: 12-1/2026 là số 12 của quyển 1 năm 2026", en: "Given by the machine: 12-1/2026 is number 12 of book 1 of 2026"}}
      - {id: 2, name: SoVanBan, label: {vi: "Số, ký hiệu", en: Its own number}, type: text, max: 64, sortable: true, search: true, policy: review}
      - {id: 3, name: NgayVanBan, label: {vi: Ngày văn bản, en: Dated}, type: date, filter: true, sortable: true}
      - {id: 4, name: CoQuan, label: {vi: Cơ quan ban hành, en: Issuer}, type: text, filter: true, sortable: true, search: true}
      - {id: 5, name: Loai, label: {vi: Loại văn bản, en: Kind}, type: code, list: LoaiVanBan, filter: true, sortable: true}
      - {id: 6, name: TrichYeu, label: {vi: Trích yếu, en: Summary}, type: multiline, required: true, search: true, policy: review}
      - {id: 7, name: DoKhan, label: {vi: Độ khẩn, en: Urgency}, type: code, list: DoKhan, filter: true, sortable: true}
      - {id: 8, name: NgayDen, label: {vi: Ngày đến, en: Received}, type: datetime, filter: true, sortable: true, policy: review}
      - {id: 9, name: Han, label: {vi: Hạn, en: Due}, type: datetime, filter: true, sortable: true, policy: review,
         hint: {vi: "Nếu để trống thì tính theo thời hạn trong Cài đặt", en: "Left empty in a new record, it follows from the terms in the settings"}}
      - {id: 10, name: HanDau, label: {vi: Hạn ban đầu, en: First deadline}, type: datetime, policy: min,
         hint: {vi: Hạn trước khi gia hạn; đúng hạn hay trễ hạn được tính theo hạn này, en: Kept when the deadline is put off; on time is measured by it}}
      - {id: 11, name: NgayXong, label: {vi: Ngày xử lý xong, en: Done}, type: datetime, filter: true, sortable: true, policy: review}
      - {id: 12, name: TrangThai, label: {vi: Trạng thái, en: Status}, type: code, list: TrangThaiVanBan, filter: true, sortable: true, policy: review}
      - {id: 13, name: BoPhan, label: {vi: Bộ phận, en: Department}, type: code, list: BoPhan, filter: true, sortable: true}
      - {id: 14, name: NguoiLam, label: {vi: Người xử lý, en: Given to}, type: code, list: CanBo, filter: true, sortable: true, policy: review}
      - {id: 15, name: PhoiHop, label: {vi: Người phối hợp, en: Helping}, type: list, list: CanBo, max: 64, kind: set}
      - {id: 16, name: NguoiVaoSo, label: {vi: Người vào sổ, en: Entered by}, type: code, list: CanBo, filter: true,
         hint: {vi: Nếu để trống thì ghi tên bạn, en: "Left empty in a new record, it is you"}}
      - {id: 17, name: YKien, label: {vi: Ý kiến chỉ đạo, en: Instruction}, type: text, max: 500, search: true}
      - {id: 18, name: LyDo, label: {vi: Lý do, en: Reason}, type: text, max: 500,
         hint: {vi: "Khi gia hạn, tạm dừng, trả lại hoặc chuyển đi", en: "For extending, pausing, sending back or passing on"}}
      - {id: 19, name: NgayChuyen, label: {vi: Ngày chuyển, en: Passed on}, type: datetime}
      - {id: 20, name: SoDen, label: {vi: Số đến liên tục, en: Consecutive number}, type: text, max: 48, consecutive: true, filter: true, sortable: true, search: true, policy: review,
         hint: {vi: "Để trống để máy cấp. Nếu hệ thống của tỉnh đã cấp số thì ghi số đó", en: "Leave it to the program, or type the number from the province's system"}}
      - {id: 50, name: XinSoLuc, label: {vi: Xin cấp số lúc, en: Number asked for at}, type: datetime, filter: true, sortable: true, kept_by: numbering}
      - {id: 51, name: DaySo, label: {vi: Dãy số, en: Series}, type: text, max: 80, kept_by: numbering}
      - {id: 56, name: ChoDoc, label: {vi: Còn tệp chưa đọc, en: Has unread files}, type: bool, filter: true, kept_by: reading}
      - {id: 57, name: TepDaDoc, label: {vi: Các tệp đã đọc, en: Files that were read}, type: list, max: 64, kept_by: reading}
      - {id: 58, name: NoiDungTep, label: {vi: Nội dung tệp, en: Text of the file}, type: multiline, max: 8000, search: true, kept_by: reading}
      - {id: 59, name: TepChinh, label: {vi: Tệp chính, en: Main file}, type: text, max: 64, filter: true, kept_by: reading}
      - {id: 60, name: TepDinhKem, label: {vi: Tệp, en: Files}, type: files, kind: set, kept_by: files}
      - {id: 62, name: GiaHanLuc, label: {vi: Gia hạn lúc, en: Extended at}, type: datetime, policy: min, kept_by: extensions}
      - {id: 63, name: CacBuoc, label: {vi: Các bước, en: Steps}, type: list, max: 8000, kept_by: steps}
      - {id: 95, name: LyDoDinhChinh, label: {vi: Lý do đính chính, en: Reason for the correction}, type: text,
         max: 500, kept_by: corrections}
      - {id: 98, name: CacLanKetThuc, label: {vi: Các lần kết thúc trước, en: Earlier endings}, type: list, max: 1000,
         kept_by: reopenings}
      - {id: 99, name: MoLaiLuc, label: {vi: Mở lại lúc, en: Reopened at}, type: datetime, sortable: true,
         kept_by: reopenings}
      # Of a document that the province has delivered: the sender's code, the dispatch or the province's document that
      # it came from, and the outgoing document of this office that it answers.
      - {id: 70, name: NoiGui, label: {vi: Mã nơi gửi, en: Sender's code}, type: text, max: 16, sortable: true, kept_by: dispatch, from: province}
      - {id: 71, name: LanGui, label: {vi: Lần gửi, en: Dispatch}, type: text, max: 64, kept_by: dispatch, from: province}
      - {id: 72, name: TraLoiCho, label: {vi: Trả lời văn bản đi, en: Answers the outgoing document}, type: text, max: 64, filter: true, kept_by: dispatch, from: province}
      - {id: 73, name: VaoSoLuc, label: {vi: Vào sổ lúc, en: Registered at}, type: datetime, policy: min, filter: true, kept_by: dispatch}
    sections:
      - label: {vi: Văn bản, en: Document}
        fields: [SoVanBan, NgayVanBan, CoQuan, Loai, DoKhan, Han, TrichYeu]
      - label: {vi: Xử lý, en: Handling}
        fields: [SoDen, So, TrangThai, NgayDen, BoPhan, NguoiLam, YKien, NgayChuyen, NguoiVaoSo, HanDau, NgayXong, LyDo, PhoiHop]
    checks:
      - id: due-before-received
        order: [NgayDen, Han]
        severity: flag
        message: {vi: "Hạn trước ngày đến; hãy xem lại hạn", en: "Due before it arrived; check the deadline"}
      - id: dated-after-received
        order: [NgayVanBan, NgayDen]
        severity: flag
        message: {vi: "Ngày văn bản sau ngày đến; hãy xem lại ngày", en: "Dated after it arrived; check the dates"}

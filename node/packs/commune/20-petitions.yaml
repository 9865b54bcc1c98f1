# Petitions (phản ánh, kiến nghị). The source at hand names the fields and the
# terms (refuse within 2 working days, ask for a supplement within 5, resolve
# within 15, publish within 2, forward within 5) in words; neither national field
# names nor code lists were found, so the names are ours and the lists are open.

code_lists:
  # Suggestions only, taken from the acts that the terms name. Not an official list.
  TrangThaiPhanAnh:
    label: {vi: Trạng thái phản ánh, en: Petition status}
    confidence: "?"
    open: true
    items:
      - {code: received, label: {vi: Đã tiếp nhận, en: Received}}
      - {code: sorting, label: {vi: Đang phân loại, en: Being sorted}}
      - {code: assigned, label: {vi: Đã chuyển bộ phận, en: Passed to a department}}
      - {code: processing, label: {vi: Đang xử lý, en: In progress}}
      - {code: supplement, label: {vi: Yêu cầu bổ sung, en: Supplement asked for}}
      - {code: forwarded, label: {vi: Đã chuyển nơi có thẩm quyền, en: Forwarded}}
      - {code: refused, label: {vi: Từ chối tiếp nhận, en: Refused}}
      - {code: resolved, label: {vi: Đã giải quyết, en: Resolved}}
      - {code: confirming, label: {vi: Chờ người dân xác nhận, en: To be confirmed}}
      - {code: closed, label: {vi: Đã đóng, en: Closed}}
      - {code: published, label: {vi: Đã công khai trả lời, en: Answer published}}

  KenhPhanAnh:
    label: {vi: Kênh tiếp nhận phản ánh, en: Petition channel}
    confidence: "?"
    open: true
    items:
      - {code: Trực tiếp, label: {vi: Trực tiếp, en: At the counter}, source: nguồn thứ cấp, confidence: S}
      - {code: Điện thoại, label: {vi: Điện thoại, en: By telephone}, source: nguồn thứ cấp, confidence: S}
      - {code: Qua trưởng thôn, label: {vi: Qua trưởng thôn, en: By a hamlet's head}, source: nguồn thứ cấp, confidence: S}
      - {code: Trực tuyến, label: {vi: Trực tuyến, en: Online}, source: nguồn thứ cấp, confidence: S}

  LinhVucPhanAnh:
    label: {vi: Lĩnh vực phản ánh, en: Petition category}
    confidence: "?"
    open: true
    items:
      - {code: waste, label: {vi: Rác thải, en: Waste}, source: nguồn thứ cấp, confidence: S}
      - {code: roads, label: {vi: Đường giao thông, en: Roads}, source: nguồn thứ cấp, confidence: S}
      - {code: water, label: {vi: "Cấp, thoát nước", en: Water}, source: nguồn thứ cấp, confidence: S}
      - {code: electricity, label: {vi: Điện, en: Electricity}, source: nguồn thứ cấp, confidence: S}
      - {code: order, label: {vi: Trật tự đường phố, en: Street order}, source: nguồn thứ cấp, confidence: S}
      - {code: security, label: {vi: An ninh, en: Security}, source: nguồn thứ cấp, confidence: S}
      - {code: building, label: {vi: Xây dựng không phép, en: Building without permit}, source: nguồn thứ cấp, confidence: S}
      - {code: pollution, label: {vi: Ô nhiễm, en: Pollution}, source: nguồn thứ cấp, confidence: S}
      - {code: health, label: {vi: "Y tế, trường học", en: Health and schools}, source: nguồn thứ cấp, confidence: S}
      - {code: conduct, label: {vi: Thái độ cán bộ, en: Officers' conduct}, source: nguồn thứ cấp, confidence: S}
      - {code: food, label: {vi: An toàn thực phẩm, en: Food safety}, source: nguồn thứ cấp, confidence: S}
      # Our own additions for rural communes. The list is open, so a machine that lacks them keeps and shows the code.
      - {code: irrigation, label: {vi: Thủy lợi, en: Irrigation}}
      - {code: land, label: {vi: Đất đai, en: Land}}
      - {code: benefits, label: {vi: "Chế độ, trợ cấp", en: Benefits}}
      - {code: farming, label: {vi: "Nông, lâm nghiệp", en: Farming and forests}}
      - {code: other, label: {vi: Khác, en: Other}, source: nguồn thứ cấp, confidence: S}

  MucDoHaiLong:
    label: {vi: Mức độ hài lòng, en: Satisfaction}
    confidence: "?"
    open: true
    items:
      - {code: good, label: {vi: Hài lòng, en: Satisfied}}
      - {code: fair, label: {vi: Bình thường, en: Neutral}}
      - {code: poor, label: {vi: Không hài lòng, en: Not satisfied}}

collections:
  - id: petitions
    label: {vi: Phản ánh, en: Petitions}
    source: Các trường nêu bằng lời ở nguồn thứ cấp; tên trường do phần mềm đặt, chưa đọc được văn bản gốc
    confidence: S
    title: NoiDung
    code: MaPhanAnh
    code_prefix: PA
    status: TrangThai
    # The number that a petition has at its source, with the source's name before
    # it. An import knows a petition again by it, and two offices that import one
    # file make one record.
    key: MaNguon
    assigned: CanBoXuLy
    columns: [MaPhanAnh, NoiDung, LinhVuc, DiaDiem, NgayTiepNhan, HanGiaiQuyet, TrangThai]
    sort: {field: NgayTiepNhan, desc: true}
    asks: [NoiDung, NguoiGui, SoDienThoai, DiaDiem, Thon, LinhVuc, BoPhan, Khan]
    kpi: {received: NgayTiepNhan, resolved: NgayGiaiQuyet, due: HanGiaiQuyet, closed: [refused, forwarded, resolved, confirming, closed, published]}
    starts: received
    person: {name: NguoiGui, phone: SoDienThoai, address: DiaChi}
    work: {department: BoPhan, hamlet: Thon, kind: LinhVuc, by: NguoiVaoSo, with: PhoiHop, first: HanDau, urgent: Khan}
    secret: {flag: HanChe, about: VeCanBo, when: [{field: LinhVuc, in: [conduct]}], roles: [lanh-dao, tinh-giam-sat]}
    # Our own proposal, and no decree's: published petitions, without any name or free text.
    centre: [MaPhanAnh, LinhVuc, NgayTiepNhan, NgayGiaiQuyet, HaiLong]
    centre_when: {field: TrangThai, in: [published]}
    book: {date: NgayTiepNhan, open: [resolved, confirming], later: [BoPhan, CanBoXuLy]}
    printed:
      title: {vi: "Sổ theo dõi phản ánh, kiến nghị", en: Register of petitions}
      columns:
        - {field: MaPhanAnh}
        - {field: NgayTiepNhan}
        - {field: NguoiGui}
        - {field: DiaDiem}
        - {field: LinhVuc}
        - {field: NoiDung}
        - {field: CanBoXuLy}
        - {field: HanGiaiQuyet}
        - {field: NgayGiaiQuyet}
        - {field: TrangThai}
    moves:
      - id: accept
        label: {vi: Tiếp nhận xử lý, en: Accept}
        from: [received, sorting, assigned, supplement]
        to: processing
        offers: [CanBoXuLy]
        takes: true
        sets: [NgayChuyen]
      - id: resolve
        label: {vi: Ghi kết quả, en: Resolve}
        from: [received, sorting, assigned, processing, supplement]
        to: resolved
        asks: [TraLoi]
        sets: [NgayGiaiQuyet]
      - id: publish
        label: {vi: Công khai trả lời, en: Publish the answer}
        from: [resolved, closed]
        to: published
        sets: [NgayGiaiQuyet]
      - id: forward
        label: {vi: Chuyển nơi có thẩm quyền, en: Forward}
        from: [received, sorting, assigned, processing]
        to: forwarded
        asks: [TraLoi]
        sets: [NgayChuyen, NgayGiaiQuyet]
        renews: [NgayChuyen]
      - id: refuse
        label: {vi: Từ chối, en: Refuse}
        from: [received, sorting]
        to: refused
        asks: [TraLoi]
        sets: [NgayGiaiQuyet]
      - {id: sort, label: {vi: Phân loại, en: Sort}, from: [received], to: sorting, offers: [LinhVuc, Thon, Khan]}
      - {id: assign, label: {vi: Chuyển bộ phận, en: Pass to a department}, from: [received, sorting, assigned, processing], to: assigned, asks: [BoPhan], offers: [CanBoXuLy], sets: [NgayChuyen],
         renews: [NgayChuyen]}
      - {id: extend, label: {vi: Gia hạn, en: Extend}, from: [assigned, processing, supplement], asks: [HanGiaiQuyet, LyDo], clock: extend}
      - {id: confirm, label: {vi: Hỏi lại người dân, en: Ask the citizen}, from: [resolved], to: confirming, sets: [NgayGiaiQuyet]}
      - {id: close, label: {vi: Ghi đánh giá, en: Note the rating}, from: [resolved, confirming], to: closed, asks: [HaiLong], sets: [NgayGiaiQuyet]}
      - {id: reopen, label: {vi: Mở lại, en: Reopen}, from: [resolved, confirming, closed, published], to: processing, sets: [NgayChuyen], when: {field: HaiLong, in: [poor]}}

    # Policies as for dossiers: review for who, the dates that bind, the status and
    # what the office answers in its own name; lww for the rest.
    database: [MaPhanAnh, Kenh, LinhVuc, TrangThai, BoPhan, Thon, CongKhai, HaiLong, NgayTiepNhan, NgayChuyen, HanGiaiQuyet, HanDau, NgayGiaiQuyet,
      _received, _resolved, _due, _first_due, _closed, _extended]
    privacy:
      personal: [NoiDung, DiaDiem, TraLoi, LyDo]
      not_personal: [MaNguon, CanBoXuLy]
      disclosed: [MaPhanAnh, LinhVuc, Thon, NoiDung, DiaDiem, NgayTiepNhan, NgayGiaiQuyet, TrangThai, TraLoi, HaiLong]
      keep: while_open
    fields:
      - {id: 1, name: MaPhanAnh, label: {vi: Mã phản ánh, en: Petition code}, type: text, max: 64, generated: yearly, sortable: true, search: true, policy: review,
         hint: {vi: "Được cấp tự động; 12-1/2026 là số 12, quyển số 1/2026", en: "12-1/2026 is number 12 of book 1/2026"}}
      - {id: 2, name: MaNguon, label: {vi: Mã tại nguồn, en: Number at the source}, type: text, max: 120, sortable: true, search: true, policy: review,
         hint: {vi: "Mã ở hệ thống đã chuyển phản ánh này đến; để trống nếu nhận tại xã", en: "The petition's number in the system that it comes from; empty if received here"}}
      - {id: 3, name: Kenh, label: {vi: Kênh, en: Channel}, type: code, list: KenhPhanAnh, filter: true, sortable: true, policy: lww}
      - {id: 4, name: NguoiGui, label: {vi: Người gửi, en: Sender}, type: text, max: 200, person: true, sortable: true, search: true, policy: review,
         hint: {vi: "Để trống nếu ẩn danh", en: "Leave empty if anonymous"}}
      - {id: 5, name: LinhVuc, label: {vi: Lĩnh vực, en: Category}, type: code, list: LinhVucPhanAnh, filter: true, sortable: true, search: true, policy: lww}
      - {id: 6, name: NoiDung, label: {vi: Nội dung, en: Content}, type: multiline, max: 4000, required: true, search: true, policy: review}
      - {id: 7, name: DiaDiem, label: {vi: Địa điểm, en: Place}, type: text, max: 300, sortable: true, search: true, policy: lww}
      - {id: 8, name: NgayTiepNhan, label: {vi: Ngày tiếp nhận, en: Received}, type: datetime, filter: true, sortable: true, policy: review}
      - {id: 9, name: NgayChuyen, label: {vi: Ngày chuyển, en: Transferred}, type: datetime, filter: true, sortable: true, policy: review,
         hint: {vi: "Ngày chuyển cho người hoặc nơi xử lý", en: "When it was passed to whoever handles it"}}
      - {id: 10, name: HanGiaiQuyet, label: {vi: Hạn giải quyết, en: Due}, type: datetime, filter: true, sortable: true, policy: review}
      - {id: 11, name: NgayGiaiQuyet, label: {vi: Ngày giải quyết, en: Resolved}, type: datetime, filter: true, sortable: true, policy: review,
         hint: {vi: "Ngày giải quyết, từ chối hoặc chuyển hẳn nơi khác; để trống khi chưa biết", en: "When it was resolved, refused or handed to another place for good; empty while unknown"}}
      - {id: 12, name: CanBoXuLy, label: {vi: Cán bộ xử lý, en: Handler}, type: text, list: CanBo, max: 200, person: true, filter: true, sortable: true, search: true, policy: lww}
      - {id: 13, name: TraLoi, label: {vi: Trả lời, en: Answer}, type: multiline, max: 4000, search: true, policy: review}
      - {id: 14, name: CongKhai, label: {vi: Công khai, en: Public}, type: bool, filter: true, sortable: true, policy: review}
      - {id: 15, name: HaiLong, label: {vi: Mức độ hài lòng, en: Satisfaction}, type: code, list: MucDoHaiLong, filter: true, sortable: true, policy: lww}
      - {id: 16, name: TrangThai, label: {vi: Trạng thái, en: Status}, type: code, list: TrangThaiPhanAnh, filter: true, sortable: true, policy: review}
      - {id: 17, name: SoDienThoai, label: {vi: Số điện thoại người gửi, en: Sender's telephone}, type: text, max: 32, search: true, policy: lww}
      - {id: 18, name: DiaChi, label: {vi: Địa chỉ người gửi, en: Sender's address}, type: text, max: 300, search: true, policy: lww}
      - {id: 19, name: BoPhan, label: {vi: Bộ phận, en: Department}, type: code, list: BoPhan, filter: true}
      - {id: 20, name: Thon, label: {vi: "Thôn, tổ dân phố", en: Hamlet}, type: code, list: Thon, filter: true}
      - {id: 21, name: HanDau, label: {vi: Hạn ban đầu, en: First deadline}, type: datetime, policy: min,
         hint: {vi: Hạn trước khi gia hạn; đúng hạn hay trễ hạn được tính theo hạn này, en: Kept when the deadline is put off; on time is measured by it}}
      - {id: 22, name: LyDo, label: {vi: Lý do, en: Reason}, type: text, max: 500,
         hint: {vi: "Khi gia hạn, tạm dừng, trả lại hoặc chuyển đi", en: "For extending, pausing, sending back or passing on"}}
      - {id: 23, name: NguoiVaoSo, label: {vi: Người vào sổ, en: Entered by}, type: code, list: CanBo,
         hint: {vi: Nếu để trống thì ghi tên bạn, en: "Left empty in a new record, it is you"}}
      - {id: 24, name: PhoiHop, label: {vi: Người phối hợp, en: Helping}, type: list, list: CanBo, max: 64, kind: set}
      - {id: 25, name: HanChe, label: {vi: Hạn chế người xem, en: Restricted}, type: bool, policy: max,
         hint: {vi: "Chỉ lãnh đạo và người được giao xử lý mới xem được. Biểu đã điền từ tệp kèm theo sẽ bị xóa hẳn.",
           en: "Only leaders and those named to work on it see it. Forms filled in from its files are erased."}}
      - {id: 26, name: VeCanBo, label: {vi: Về cán bộ, en: About the officer}, type: code, list: CanBo, policy: review,
         hint: {vi: "Người này không đọc được nội dung trên trang của mình, nhưng có thể đoán là có việc qua số liệu",
           en: "This officer's pages don't show its text, but the numbers may suggest that it exists"}}
      - {id: 27, name: Khan, label: {vi: Khẩn, en: Urgent}, type: bool, filter: true,
         hint: {vi: "Việc khẩn có hạn ngắn hơn và đứng đầu danh sách", en: "Urgent work has a short term of its own and stands first"}}
      # What the program's model had said, where officers chose otherwise. Figures count them.
      - {id: 50, name: GoiYLinhVuc, label: {vi: Lĩnh vực máy đã gợi ý, en: Category that was suggested}, type: code, list: LinhVucPhanAnh, sortable: true, kept_by: suggestions}
      - {id: 51, name: GoiYBoPhan, label: {vi: Bộ phận máy đã gợi ý, en: Department that was suggested}, type: code, list: BoPhan, sortable: true, kept_by: suggestions}
      - {id: 52, name: GoiYKhan, label: {vi: Máy đã gợi ý là khẩn, en: Suggested as urgent}, type: bool, sortable: true, kept_by: suggestions}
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
      - label: {vi: Phản ánh, en: Petition}
        fields: [NoiDung, NguoiGui, SoDienThoai, DiaChi, DiaDiem, Thon, LinhVuc, Kenh, Khan, HanChe, VeCanBo]
      - label: {vi: Xử lý, en: Handling}
        fields: [TrangThai, NgayTiepNhan, NgayChuyen, HanGiaiQuyet, HanDau, NgayGiaiQuyet, BoPhan, CanBoXuLy, NguoiVaoSo, LyDo, PhoiHop, MaPhanAnh, MaNguon]
      - label: {vi: Trả lời, en: Answer}
        fields: [TraLoi, CongKhai, HaiLong]

    checks:
      - id: resolved-before-received
        order: [NgayTiepNhan, NgayGiaiQuyet]
        severity: flag
        message: {vi: "Giải quyết trước khi tiếp nhận; hãy xem lại hai ngày", en: "Resolved before it was received; look at both dates"}
      - id: transferred-before-received
        order: [NgayTiepNhan, NgayChuyen]
        severity: flag
        message: {vi: "Chuyển trước khi tiếp nhận; hãy xem lại hai ngày", en: "Transferred before it was received; look at both dates"}
      - id: due-before-received
        order: [NgayTiepNhan, HanGiaiQuyet]
        severity: flag
        message: {vi: "Hạn giải quyết trước ngày tiếp nhận; hãy xem lại hạn", en: "Due before it was received; look at the due date"}
      - id: resolved-not-marked
        when: {field: NgayGiaiQuyet, set: true}
        then: {field: TrangThai, in: [resolved, confirming, closed, published, refused, forwarded]}
        severity: flag
        message: {vi: "Có ngày giải quyết nhưng trạng thái chưa kết thúc; hãy xem lại trạng thái", en: "Has a date of resolving but its status is not closed; look at the status"}
      - id: marked-not-resolved
        when: {field: TrangThai, in: [resolved, published]}
        then: {field: NgayGiaiQuyet, set: true}
        severity: flag
        message: {vi: "Đã giải quyết nhưng thiếu ngày giải quyết; hãy điền ngày thực tế", en: "Resolved, but the date is missing; ask for the true date and fill it in"}

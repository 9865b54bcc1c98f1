# Tasks (nhiệm vụ): given directly, or out of a conclusion, a letter, a document or a petition.

code_lists:
  TrangThaiNhiemVu:
    label: {vi: Trạng thái nhiệm vụ, en: Task status}
    source: Theo đặc tả công bố của một phần mềm điều hành cấp xã (2026); chưa có văn bản gốc
    confidence: S
    items:
      - {code: new, label: {vi: Mới giao, en: New}}
      - {code: accepted, label: {vi: Đã nhận, en: Accepted}}
      - {code: doing, label: {vi: Đang làm, en: In progress}}
      - {code: approval, label: {vi: Chờ duyệt, en: To approve}}
      - {code: done, label: {vi: Hoàn thành, en: Done}}
      - {code: paused, label: {vi: Tạm dừng, en: Paused}}
      - {code: passed, label: {vi: Đã chuyển đi, en: Passed on}}

collections:
  - id: tasks
    label: {vi: Nhiệm vụ, en: Tasks}
    title: NoiDung
    same:
      - {fields: [TuChiDao, NoiDung]}
      - {fields: [TuChiDaoTinh, NoiDung]}
      - {fields: [TuVanBan, NoiDung]}
      - {fields: [TuKetLuan, NoiDung]}
      - {fields: [TuDonThu, NoiDung]}
      - {fields: [TuPhanAnh, NoiDung]}
    code: So
    code_prefix: NV
    status: TrangThai
    assigned: NguoiLam
    columns: [So, NoiDung, BoPhan, NguoiLam, Han, TrangThai]
    sort: {field: NgayGiao, desc: true}
    asks: [NoiDung, BoPhan, NguoiLam, Han, MaSanPham, SoSanPham]
    kpi: {received: NgayGiao, resolved: NgayXong, due: Han, closed: [done, passed]}
    starts: new
    work: {department: BoPhan, hamlet: Thon, by: NguoiGiao, with: PhoiHop, first: HanDau, approval: [approval]}
    secret: {flag: HanChe, about: VeCanBo, roles: [lanh-dao, tinh-giam-sat]}
    book: {date: NgayGiao}
    printed:
      title: {vi: Sổ theo dõi nhiệm vụ, en: Register of tasks}
      columns:
        - {field: So}
        - {field: NgayGiao}
        - {field: SoVanBan, label: {vi: Văn bản giao, en: Given by document}}
        - {field: NoiDung}
        - {field: BoPhan, label: {vi: Đơn vị chủ trì, en: Department in charge}}
        - {field: NguoiLam}
        - {field: HanDau}
        - {field: Han, label: {vi: Thời hạn, en: Deadline}}
        - {field: NgayXong}
        - {field: TrangThai, label: {vi: Tình trạng, en: State}}
        - {field: KetQua}
    moves:
      - {id: accept, label: {vi: Nhận việc, en: Accept}, from: [new], to: accepted, takes: true, by: holder}
      - {id: start, label: {vi: Bắt đầu làm, en: Start}, from: [accepted, paused], to: doing, by: holder}
      - {id: submit, label: {vi: Trình duyệt, en: Submit}, from: [accepted, doing], to: approval, asks: [KetQua], by: holder}
      - {id: approve, label: {vi: Duyệt hoàn thành, en: Approve as done}, from: [new, accepted, doing, approval], to: done, sets: [NgayXong], approves: true}
      - {id: return, label: {vi: Trả lại làm tiếp, en: Send back}, from: [approval, done], to: doing, asks: [LyDo], approves: true}
      - {id: assign, label: {vi: Phân công, en: Assign}, from: [new, accepted, doing, paused], asks: [NguoiLam],
         offers: [BoPhan, MaSanPham, SoSanPham]}
      - {id: extend, label: {vi: Gia hạn, en: Extend}, from: [new, accepted, doing, paused], asks: [Han, LyDo], clock: extend}
      - {id: pause, label: {vi: Tạm dừng, en: Pause}, from: [accepted, doing], to: paused, asks: [LyDo]}
      - {id: pass, label: {vi: Chuyển nơi khác, en: Pass on}, from: [new, accepted, doing, paused], to: passed, asks: [LyDo], sets: [NgayXong], approves: true}
    signed: {fields: [NoiDung, SanPham, KetQua], while: {field: TrangThai, in: [done]}, move: approve, again: submit}
    database: [So, TrangThai, BoPhan, Thon, NgayGiao, Han, HanDau, NgayXong, _received, _resolved, _due, _first_due, _closed, _extended]
    # CoQuan is copied from an incoming document, whose sender may be a citizen.
    privacy: {personal: [NoiDung, KetQua, LyDo, SanPham, CoQuan], not_personal: [SoVanBan]}
    fields:
      - {id: 1, name: So, label: {vi: Số, en: Number}, type: text, max: 64, generated: yearly, sortable: true, search: true, policy: serial,
         hint: {vi: "Cấp tự động: 12-1/2026 là số 12 của quyển 1 năm 2026", en: "Given by the machine: 12-1/2026 is number 12 of book 1 of 2026"}}
      - {id: 2, name: NoiDung, label: {vi: Nội dung, en: What to do}, type: multiline, required: true, search: true, policy: review}
      - {id: 3, name: BoPhan, label: {vi: Bộ phận, en: Department}, type: code, list: BoPhan, filter: true, sortable: true}
      - {id: 4, name: NguoiLam, label: {vi: Người thực hiện, en: Given to}, type: code, list: CanBo, filter: true, sortable: true, policy: review}
      - {id: 5, name: PhoiHop, label: {vi: Người phối hợp, en: Helping}, type: list, list: CanBo, max: 64, kind: set}
      - {id: 6, name: NguoiGiao, label: {vi: Người giao, en: Given by}, type: code, list: CanBo, filter: true,
         hint: {vi: Nếu để trống thì ghi tên bạn, en: "Left empty in a new record, it is you"}}
      - {id: 7, name: NgayGiao, label: {vi: Ngày giao, en: Given}, type: datetime, filter: true, sortable: true, policy: review}
      - {id: 8, name: Han, label: {vi: Hạn, en: Due}, type: datetime, filter: true, sortable: true, policy: review,
         hint: {vi: "Nếu để trống thì tính theo thời hạn trong Cài đặt", en: "Left empty in a new record, it follows from the terms in the settings"}}
      - {id: 9, name: HanDau, label: {vi: Hạn ban đầu, en: First deadline}, type: datetime, policy: min,
         hint: {vi: Hạn trước khi gia hạn; đúng hạn hay trễ hạn được tính theo hạn này, en: Kept when the deadline is put off; on time is measured by it}}
      - {id: 10, name: NgayXong, label: {vi: Ngày hoàn thành, en: Done}, type: datetime, filter: true, sortable: true, policy: review}
      - {id: 11, name: TrangThai, label: {vi: Trạng thái, en: Status}, type: code, list: TrangThaiNhiemVu, filter: true, sortable: true, policy: review}
      - {id: 12, name: KetQua, label: {vi: Kết quả, en: Result}, type: multiline, search: true, policy: review}
      - {id: 13, name: LyDo, label: {vi: Lý do, en: Reason}, type: text, max: 500,
         hint: {vi: "Khi gia hạn, tạm dừng, trả lại hoặc chuyển đi", en: "For extending, pausing, sending back or passing on"}}
      - {id: 14, name: Thon, label: {vi: "Thôn, tổ dân phố", en: Hamlet}, type: code, list: Thon, filter: true, sortable: true}
      - {id: 15, name: CoQuan, label: {vi: Cơ quan giao, en: Authority}, type: text, search: true}
      - {id: 16, name: SoVanBan, label: {vi: "Số, ký hiệu văn bản", en: Number of the document}, type: text, max: 64, search: true}
      - {id: 17, name: NgayVanBan, label: {vi: Ngày văn bản, en: Date of the document}, type: date}
      - {id: 18, name: SanPham, label: {vi: Sản phẩm phải có, en: Product}, type: text, max: 300}
      - {id: 19, name: HanChe, label: {vi: Hạn chế người xem, en: Restricted}, type: bool, policy: max,
         hint: {vi: "Chỉ lãnh đạo và người được giao xử lý mới xem được. Biểu đã điền từ tệp kèm theo sẽ bị xóa hẳn.",
           en: "Only leaders and those named to work on it see it. Forms filled in from its files are erased."}}
      - {id: 20, name: VeCanBo, label: {vi: Về cán bộ, en: About the officer}, type: code, list: CanBo, policy: review,
         hint: {vi: "Người này không đọc được nội dung trên trang của mình, nhưng có thể đoán là có việc qua số liệu",
           en: "This officer's pages don't show its text, but the numbers may suggest that it exists"}}
      - {id: 30, name: ViecCha, label: {vi: Thuộc nhiệm vụ, en: Part of the task}, type: text, max: 64, filter: true,
         link: {to: tasks, label: {vi: Thêm việc con, en: Add a subtask},
           asks: [NoiDung, BoPhan, NguoiLam, Han, MaSanPham, SoSanPham],
           copies: {Han: Han, BoPhan: BoPhan, Thon: Thon}}}
      - {id: 31, name: TuKetLuan, label: {vi: Từ kết luận, en: From the conclusion}, type: text, max: 64, filter: true,
         link: {to: conclusions, label: {vi: Giao việc, en: Make a task},
           asks: [NoiDung, BoPhan, NguoiLam, Han, MaSanPham, SoSanPham], date_in: NoiDung,
           copies: {NoiDung: NoiDung, Han: Han, BoPhan: BoPhan}}}
      - {id: 32, name: TuDonThu, label: {vi: Từ đơn thư, en: From the letter}, type: text, max: 64, filter: true,
         link: {to: letters, label: {vi: Giao việc, en: Make a task},
           asks: [NoiDung, BoPhan, NguoiLam, Han, MaSanPham, SoSanPham], marks: assigned,
           copies: {NoiDung: NoiDung, Han: Han, BoPhan: BoPhan, NguoiLam: NguoiLam, Thon: Thon}}}
      - {id: 33, name: TuVanBan, label: {vi: Từ văn bản đến, en: From the document}, type: text, max: 64, filter: true,
         link: {to: documents, label: {vi: Giao việc, en: Make a task},
           asks: [NoiDung, BoPhan, NguoiLam, Han, MaSanPham, SoSanPham], marks: assigned,
           copies: {NoiDung: TrichYeu, Han: Han, BoPhan: BoPhan, NguoiLam: NguoiLam, CoQuan: CoQuan, SoVanBan: SoVanBan, NgayVanBan: NgayVanBan}}}
      - {id: 34, name: TuPhanAnh, label: {vi: Từ phản ánh, en: From the petition}, type: text, max: 64, filter: true,
         link: {to: petitions, label: {vi: Giao việc, en: Make a task},
           asks: [NoiDung, BoPhan, NguoiLam, Han, MaSanPham, SoSanPham], marks: processing,
           copies: {NoiDung: NoiDung, Han: HanGiaiQuyet, BoPhan: BoPhan, NguoiLam: CanBoXuLy, Thon: Thon}}}
      - {id: 40, name: TuChiDao, label: {vi: Từ chỉ đạo, en: From the directive}, type: text, max: 64, filter: true,
         link: {to: directives, label: {vi: Giao việc, en: Make a task},
           asks: [NoiDung, BoPhan, NguoiLam, Han, MaSanPham, SoSanPham], copies: {NoiDung: NoiDung, Han: Han}}}
      - {id: 41, name: TuChiDaoTinh, label: {vi: Từ chỉ đạo của tỉnh, en: From the province's directive}, type: text, max: 64, filter: true,
         link: {to: province_directives, label: {vi: Giao việc, en: Make a task},
           asks: [NoiDung, BoPhan, NguoiLam, Han, MaSanPham, SoSanPham], copies: {NoiDung: NoiDung, Han: Han}}}
      - {id: 50, name: MaSanPham, label: {vi: Tính điểm theo danh mục, en: Counts in the catalogue as}, type: code,
         list: SanPhamCongViec, policy: review}
      - {id: 51, name: SoSanPham, label: {vi: Số đơn vị tính điểm, en: Units that count}, type: integer, policy: review,
         hint: {vi: Để trống là 1, en: "Left empty, it is 1"}}
      - {id: 52, name: DotXuat, label: {vi: Việc đột xuất, en: Unplanned}, type: bool,
         hint: {vi: Việc ngoài kế hoạch được tính thêm điểm, en: Work outside the plan earns extra}}
      - {id: 60, name: TepDinhKem, label: {vi: Tệp, en: Files}, type: files, kind: set, kept_by: files}
      - {id: 62, name: GiaHanLuc, label: {vi: Gia hạn lúc, en: Extended at}, type: datetime, policy: min, kept_by: extensions}
      - {id: 63, name: CacBuoc, label: {vi: Các bước, en: Steps}, type: list, max: 8000, kept_by: steps}
      - {id: 95, name: LyDoDinhChinh, label: {vi: Lý do đính chính, en: Reason for the correction}, type: text,
         max: 500, kept_by: corrections}
      - {id: 98, name: CacLanKetThuc, label: {vi: Các lần kết thúc trước, en: Earlier endings}, type: list, max: 1000,
         kept_by: reopenings}
      - {id: 99, name: MoLaiLuc, label: {vi: Mở lại lúc, en: Reopened at}, type: datetime, sortable: true,
         kept_by: reopenings}
      - {id: 64, name: DaKyDuyet, label: {vi: Nội dung đã ký duyệt, en: What was signed}, type: text, max: 8000,
         kept_by: signature}
    sections:
      - label: {vi: Nhiệm vụ, en: Task}
        fields: [NoiDung, BoPhan, NguoiLam, Han, Thon, PhoiHop]
      - label: {vi: Giao theo văn bản, en: Given by a document}
        fields: [CoQuan, SoVanBan, NgayVanBan, SanPham]
      - label: {vi: Chấm điểm, en: Scoring}
        fields: [MaSanPham, SoSanPham, DotXuat]
      - label: {vi: Theo dõi, en: Progress}
        fields: [So, TrangThai, NguoiGiao, NgayGiao, HanDau, NgayXong, LyDo, KetQua, HanChe, VeCanBo]
    checks:
      - {id: units, each: [SoSanPham], matches: '[1-9][0-9]{0,3}', severity: flag, advisory: true,
         message: {vi: cần một số từ 1 đến 9999, en: should be from 1 to 9999}}

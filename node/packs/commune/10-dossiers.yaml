# Dossiers of administrative procedures (hồ sơ thủ tục hành chính), with the
# field names and codes of the national system.
#
# Policies. review: two people wrote different values without having seen each
# other, and taking the newer one could harm the citizen or the office, so a
# person settles it: who the dossier is for, what is asked, the dates that bind,
# and the status. lww: the newer value is as good a guess as any and is easily
# mended: how to reach someone, what was handed in, notes.

code_lists:
  TrangThaiHoSo:
    label: {vi: Trạng thái hồ sơ, en: Dossier status}
    source: Danh mục TrangThaiHoSo của hệ thống quốc gia, theo ba nguồn thứ cấp trùng khớp; chưa đọc được văn bản gốc
    confidence: S
    items:
      - {code: "1", label: {vi: Mới đăng ký, en: Newly registered}}
      - {code: "2", label: {vi: Được tiếp nhận, en: Accepted}}
      - {code: "3", label: {vi: Không được tiếp nhận, en: Not accepted}}
      - {code: "4", label: {vi: Đang xử lý, en: In progress}}
      - {code: "5", label: {vi: Yêu cầu bổ sung giấy tờ, en: Further papers asked for}}
      - {code: "6", label: {vi: Yêu cầu thực hiện nghĩa vụ tài chính, en: Payment asked for}}
      - {code: "7", label: {vi: Công dân yêu cầu rút hồ sơ, en: Withdrawn by the citizen}}
      - {code: "8", label: {vi: Dừng xử lý, en: Stopped}}
      - {code: "9", label: {vi: Đã xử lý xong, en: Finished}}
      - {code: "10", label: {vi: Đã trả kết quả, en: Result handed over}}

  KenhThucHien:
    label: {vi: Kênh thực hiện, en: Channel}
    source: Danh mục KenhThucHien của hệ thống quốc gia, theo nguồn thứ cấp; chưa đọc được văn bản gốc
    confidence: S
    items:
      - {code: "1", label: {vi: Trực tiếp, en: In person}}
      - {code: "2", label: {vi: Trực tuyến, en: Online}}
      - {code: "3", label: {vi: Bưu chính, en: By post}}

  LoaiDoiTuong:
    label: {vi: Loại đối tượng, en: Kind of applicant}
    source: Danh mục LoaiDoiTuong của hệ thống quốc gia, theo nguồn thứ cấp; chưa đọc được văn bản gốc
    confidence: S
    items:
      - {code: "0", label: {vi: Công dân, en: Citizen}}
      - {code: "1", label: {vi: Doanh nghiệp, en: Enterprise}}
      - {code: "2", label: {vi: Hộ kinh doanh, en: Household business}}

  # The next three describe papers and payments. No field uses them yet; they are
  # here so that an import or a form that needs them finds the codes in one place.
  LoaiBan:
    label: {vi: Loại bản, en: Kind of copy}
    source: Danh mục LoaiBan của hệ thống quốc gia, theo nguồn thứ cấp; chưa đọc được văn bản gốc
    confidence: S
    items:
      - {code: "0", label: {vi: Bản chính, en: Original}}
      - {code: "1", label: {vi: Bản sao, en: Copy}}
      - {code: "2", label: {vi: Bản điện tử, en: Electronic}}

  TrangThaiSoHoa:
    label: {vi: Trạng thái số hóa, en: Digitisation}
    source: Danh mục TrangThaiSoHoa của hệ thống quốc gia, theo nguồn thứ cấp; chưa đọc được văn bản gốc
    confidence: S
    items:
      - {code: "0", label: {vi: Chưa số hóa, en: None}}
      - {code: "1", label: {vi: Đã số hóa, en: Digitised}}
      - {code: "2", label: {vi: Sử dụng lại, en: Reused}}
      - {code: "3", label: {vi: Sử dụng lại từ kết quả của hồ sơ khác, en: Reused from another dossier's result}}

  # The codes are known, what they mean is not.
  DuocThanhToanTrucTuyen:
    label: {vi: Được thanh toán trực tuyến, en: Online payment}
    source: Các mã 1 và 2 theo nguồn thứ cấp; chưa rõ nghĩa, chưa đọc được văn bản gốc
    confidence: S
    items:
      - {code: "1", label: {vi: "1 (chưa rõ nghĩa)", en: "1 (meaning unknown)"}}
      - {code: "2", label: {vi: "2 (chưa rõ nghĩa)", en: "2 (meaning unknown)"}}

  # A commune receives some 320 procedures, which come and go by date, and no full
  # list was at hand: so the list is open, and these seven are suggestions.
  ThuTuc:
    label: {vi: Thủ tục hành chính, en: Procedures}
    confidence: "?"
    open: true
    items:
      - {code: "1.001193", label: {vi: Đăng ký khai sinh, en: Birth registration}, source: mã đọc trong văn bản gốc, confidence: V}
      - {code: "1.000894", label: {vi: Đăng ký kết hôn, en: Marriage registration}, source: nguồn thứ cấp, confidence: S}
      - {code: "1.000656", label: {vi: Đăng ký khai tử, en: Death registration}, source: nguồn thứ cấp, confidence: S}
      - {code: "1.004222", label: {vi: Đăng ký thường trú, en: Permanent residence}, source: nguồn thứ cấp, confidence: S}
      - {code: "1.004194", label: {vi: Đăng ký tạm trú, en: Temporary residence}, source: nguồn thứ cấp, confidence: S}
      - {code: "2.000635", label: {vi: Cấp bản sao trích lục hộ tịch, en: Civil-status extract}, source: nguồn thứ cấp, confidence: S}
      - {code: "2.000815", label: {vi: Chứng thực bản sao từ bản chính, en: Certified copy}, source: nguồn thứ cấp, confidence: S}

  LinhVuc:
    label: {vi: Lĩnh vực, en: Domain}
    confidence: "?"
    open: true

  DonViTiepNhan:
    label: {vi: Đơn vị tiếp nhận, en: Receiving unit}
    confidence: "?"
    open: true

collections:
  - id: dossiers
    label: {vi: Hồ sơ, en: Dossiers}
    source: Tên trường và mã của hệ thống quốc gia, theo nguồn thứ cấp; chưa đọc được văn bản gốc
    confidence: S
    title: ChuHoSo
    code: MaHoSo
    status: TrangThaiHoSo
    # An import from another system knows a dossier again by its printed code,
    # which never changes. One that is registered here has no such key.
    key: MaHoSo
    official: MaTrenCong
    assigned: GiaoCho
    columns: [MaHoSo, TenTTHC, ChuHoSo, NgayTiepNhan, NgayHenTra, TrangThaiHoSo]
    sort: {field: NgayTiepNhan, desc: true}
    asks: [MaTTHC, NoiDungKhai, ChuHoSo, MaDoiTuong, NgaySinh, SoDienThoai, DiaChi, NgayHenTra]
    kpi: {received: NgayTiepNhan, resolved: NgayKetThucXuLy, due: NgayHenTra, closed: ["3", "7", "8", "9", "10"], waits: NgayYeuCauBoSung, complete: NgayDuGiayTo,
      dropped: {"3": {vi: Từ chối, en: Refused}, "7": {vi: Đã rút, en: Withdrawn}, "8": {vi: Đã dừng, en: Stopped}}}
    starts: "2"
    work: {department: BoPhan, hamlet: Thon}
    person: {name: ChuHoSo, number: MaDoiTuong, phone: SoDienThoai, address: DiaChi, email: Email, born: NgaySinh}
    clock: {procedure: MaTTHC, elsewhere: NgayDenCoQuanGiaiQuyet, term: ThoiHan, steps: CachTinhHan, first: HenTraLanDau}

    slips: {name: ChuHoSo, number: MaDoiTuong, address: DiaChi, phone: SoDienThoai, email: Email, procedure: TenTTHC, procedure_code: MaTTHC, papers: GiayToDaNhan, missing: GiayToConThieu,
      term: ThoiHan, received: NgayTiepNhan, due: NgayHenTra, first_due: HenTraLanDau, fee: Phi, reason: LyDo, stopped: NgayKetThucXuLy}

    # The columns follow one province's software of 2025. Those of TT 13/2026/TT-BTP were not found.
    printed:
      title: {vi: Sổ theo dõi hồ sơ, en: Tracking book of dossiers}
      paper_only: true
      columns:
        - {serial: true, label: {vi: STT, en: "No."}}
        - {field: MaHoSo}
        - {field: TenTTHC, label: {vi: Nội dung hồ sơ, en: Subject}}
        - {text: "1", label: {vi: Số lượng (bộ), en: Sets}}
        - {field: ChuHoSo, label: {vi: Họ tên chủ hồ sơ, en: Applicant}}
        - {field: DiaChi, label: {vi: Địa chỉ chủ hồ sơ, en: Address}}
        - {field: SoDienThoai}
        - {field: NgayTiepNhan, label: {vi: Nhận hồ sơ, en: Received}}
        - {field: NgayHenTra, label: {vi: Hẹn trả kết quả, en: Due}}
        - {field: NgayTra, label: {vi: Ngày nhận kết quả, en: Result collected}}
        - {field: NguoiTra, label: {vi: Bên giao, en: Handed over by}}
        - {field: NguoiNhan, label: {vi: Bên nhận, en: Collected by}}
        - {field: TrangThaiHoSo, label: {vi: Ghi chú, en: Note}}

    # No table of moves between statuses was found, so any may follow any. These are the
    # steps that an officer is offered, the likeliest first. The national list has no status
    # for a dossier that waits for a signature, so that is a request.
    moves:
      - id: sign
        label: {vi: Ký duyệt, en: Sign}
        from: ["1", "2", "4", "6"]
        to: "9"
        decides: TrinhKyLuc
        sets: [NgayKetThucXuLy]
      - id: send-back
        label: {vi: Trả lại để sửa, en: Send back}
        from: ["1", "2", "4", "6"]
        decides: TrinhKyLuc
        asks: [YKien]
      - id: approve-extension
        label: {vi: Duyệt gia hạn, en: Approve the extension}
        from: ["2", "4", "6"]
        decides: XinGiaHanLuc
        offers: [NgayHenTra, LyDo]
        clock: extend
        slip: apology
      - id: decline-extension
        label: {vi: Không duyệt gia hạn, en: Decline the extension}
        from: ["1", "2", "4", "6"]
        decides: XinGiaHanLuc
        asks: [YKien]
      - id: assign-by-field
        label: {vi: Giao cho, en: Assign to}
        from: ["1", "2", "4", "6"]
        if: [{field: GiaoCho, set: false}]
        assigns: true
      - id: process
        label: {vi: Nhận xử lý, en: Start work}
        from: ["1", "2"]
        to: "4"
        by: holder
        takes: true
        optional: true
      - id: submit
        label: {vi: Trình ký, en: Submit for signature}
        from: ["2", "4", "6"]
        to: "4"
        by: holder
        takes: true
        optional: true
        requests: TrinhKyLuc
      - id: finish
        label: {vi: Xử lý xong, en: Finish}
        from: ["1", "2", "4", "6"]
        to: "9"
        by: holder
        sets: [NgayKetThucXuLy]
      - id: hand-over
        label: {vi: Trả kết quả, en: Hand over}
        from: ["2", "4", "6", "9"]
        to: "10"
        sets: [NgayKetThucXuLy, NgayTra]
        offers: [NguoiNhan]
        signs: NguoiTra
      - id: papers-missing
        label: {vi: Yêu cầu bổ sung, en: Ask for papers}
        from: ["1", "2", "4", "6"]
        to: "5"
        asks: [GiayToConThieu, LyDo]
        clock: pause
        slip: missing
      - id: papers-came
        label: {vi: Đã đủ giấy tờ, en: Papers came}
        from: ["5"]
        to: "4"
        clock: resume
      - id: assign
        label: {vi: Phân công, en: Assign}
        from: ["1", "2", "4", "5", "6"]
        asks: [GiaoCho]
        offers: [BoPhan]
      - id: extend
        label: {vi: Xin lỗi và hẹn lại, en: Apologise and extend}
        from: ["2", "4", "6"]
        if: [{field: XinGiaHanLuc, set: false}]
        by: leader
        asks: [NgayHenTra, LyDo]
        clock: extend
        slip: apology
      - id: request-extension
        label: {vi: Xin gia hạn, en: Ask for an extension}
        from: ["2", "4", "6"]
        requests: XinGiaHanLuc
        asks: [NgayHenTra, LyDo]
        holds: {NgayHenTra: HanDeNghi, LyDo: LyDoGiaHan}
        clock: extend
      - id: refuse
        label: {vi: Không tiếp nhận, en: Refuse}
        from: ["1", "2"]
        to: "3"
        asks: [LyDo]
        sets: [NgayKetThucXuLy]
        slip: refusal
      - id: withdraw
        label: {vi: Công dân rút hồ sơ, en: Withdrawn by the citizen}
        from: ["1", "2", "4", "5", "6"]
        to: "7"
        asks: [LyDo]
        sets: [NgayKetThucXuLy]
        slip: stopped
      - id: stop
        label: {vi: Dừng xử lý, en: Stop}
        from: ["2", "4", "5", "6"]
        to: "8"
        asks: [LyDo]
        sets: [NgayKetThucXuLy]
        slip: stopped

    database: [MaHoSo, MaTTHC, MaLinhVuc, KenhThucHien, LoaiDoiTuong, MaDonViTiepNhan, TrangThaiHoSo, BoPhan, Thon, Phi,
      NgayNop, NgayTiepNhan, NgayHenTra, HenTraLanDau, NgayYeuCauBoSung, NgayDuGiayTo, NgayKetThucXuLy, NgayTra, _received, _resolved, _due, _first_due, _closed, _extended]
    fields:
      - {id: 1, name: MaHoSo, label: {vi: Mã hồ sơ, en: Dossier code}, type: text, max: 64, generated: number, sortable: true, search: true, policy: review,
         hint: {vi: "Mã của xã, được cấp tự động; mã trên Cổng ghi ở ô riêng", en: "The office's own number, made by the machine; the official code has a field of its own"}}
      - {id: 2, name: MaTTHC, label: {vi: Mã thủ tục, en: Procedure code}, type: code, list: ThuTuc, required: true, filter: true, sortable: true, search: true, policy: review}
      - {id: 3, name: TenTTHC, label: {vi: Tên thủ tục, en: Procedure}, type: text, label_of: MaTTHC, max: 300, sortable: true, search: true, policy: lww}
      - {id: 4, name: MaLinhVuc, label: {vi: Lĩnh vực, en: Domain}, type: code, list: LinhVuc, filter: true, sortable: true, policy: lww}
      - {id: 5, name: KenhThucHien, label: {vi: Kênh thực hiện, en: Channel}, type: code, list: KenhThucHien, filter: true, sortable: true, policy: lww}
      - {id: 6, name: ChuHoSo, label: {vi: Chủ hồ sơ, en: Applicant}, type: text, max: 200, person: true, required: true, sortable: true, search: true, policy: review}
      - {id: 7, name: LoaiDoiTuong, label: {vi: Loại đối tượng, en: Kind of applicant}, type: code, list: LoaiDoiTuong, filter: true, sortable: true, policy: lww}
      - {id: 8, name: MaDoiTuong, label: {vi: Số định danh, en: Applicant's number}, type: text, max: 32, search: true, policy: review,
         hint: {vi: "Số căn cước, mã số doanh nghiệp hoặc mã hộ kinh doanh", en: "Personal, enterprise or household business number"}}
      - {id: 9, name: SoDienThoai, label: {vi: Số điện thoại, en: Telephone}, type: text, max: 32, search: true, policy: lww}
      - {id: 10, name: Email, label: {vi: Thư điện tử, en: E-mail}, type: text, max: 200, policy: lww}
      - {id: 11, name: DiaChi, label: {vi: Địa chỉ, en: Address}, type: text, max: 300, search: true, policy: lww}
      - {id: 12, name: MaDonViTiepNhan, label: {vi: Đơn vị tiếp nhận, en: Receiving unit}, type: code, list: DonViTiepNhan, filter: true, sortable: true, policy: lww}
      - {id: 13, name: NgayNop, label: {vi: Ngày nộp, en: Handed in}, type: datetime, filter: true, sortable: true, policy: review}
      # The next four bind the office: the clock starts, ends and is promised by them.
      - {id: 14, name: NgayTiepNhan, label: {vi: Ngày tiếp nhận, en: Received}, type: datetime, filter: true, sortable: true, policy: review}
      - {id: 15, name: NgayHenTra, label: {vi: Ngày hẹn trả, en: Due}, type: datetime, filter: true, sortable: true, policy: review,
         hint: {vi: "Ngày giờ ghi trên giấy hẹn", en: "Day and hour as on the slip"}}
      - {id: 16, name: NgayKetThucXuLy, label: {vi: Ngày kết thúc xử lý, en: Finished}, type: datetime, filter: true, sortable: true, policy: review,
         hint: {vi: "Là lúc bấm “Xử lý xong”; sửa được nếu xong từ trước", en: "When it was marked as finished; change it if it was earlier"}}
      - {id: 17, name: NgayTra, label: {vi: Ngày trả kết quả, en: Result handed over}, type: datetime, filter: true, sortable: true, policy: review}
      - {id: 18, name: TrangThaiHoSo, label: {vi: Trạng thái, en: Status}, type: code, list: TrangThaiHoSo, filter: true, sortable: true, policy: review}
      - {id: 19, name: ThanhPhanHoSo, label: {vi: Thành phần hồ sơ, en: Papers required}, type: list, max: 300, policy: lww}
      # Names of the papers only; their files are in TepDinhKem.
      - {id: 20, name: GiayToDinhKem, label: {vi: Giấy tờ đính kèm, en: Papers attached}, type: list, max: 300, policy: lww,
         hint: {vi: "Chỉ ghi tên giấy tờ; bản chụp thêm ở mục Ảnh và tệp", en: "Names of papers; files have a place of their own"}}
      - {id: 21, name: TaiLieuNop, label: {vi: Tài liệu nộp, en: Documents handed in}, type: list, max: 300, policy: lww}
      - {id: 22, name: DanhSachLePhi, label: {vi: Danh sách lệ phí, en: Fees}, type: list, max: 200, policy: lww}
      - {id: 23, name: MaKetQua, label: {vi: Mã kết quả, en: Result number}, type: text, max: 64, sortable: true, search: true, policy: review}
      # Ours, not a national field: every return to a citizen carries a reason.
      - {id: 24, name: LyDo, label: {vi: Lý do, en: Reason}, type: multiline, max: 2000, policy: lww,
         hint: {vi: "Bắt buộc nêu khi không tiếp nhận, yêu cầu bổ sung hoặc dừng xử lý", en: "To be given when a dossier is not accepted, sent back for papers or stopped"}}
      # Ours too: what a reception at the counter needs.
      - {id: 25, name: MaTrenCong, label: {vi: Mã trên Cổng, en: Official code}, type: text, max: 64, filter: true, sortable: true, search: true, policy: review, from: both,
         hint: {vi: "Mã của Cổng dịch vụ công, khi đã có", en: "The code of the national portal, once it is known"}}
      - {id: 26, name: HenTraLanDau, label: {vi: Hẹn trả lần đầu, en: First due}, type: datetime, policy: min,
         hint: {vi: "Ngày hẹn trước khi gia hạn; đúng hạn hay không tính theo ngày này", en: "The due date before it was extended; on time is measured by it"}}
      - {id: 27, name: CachTinhHan, label: {vi: Vì sao là ngày này, en: Why this date}, type: list, max: 300, policy: lww}
      - {id: 28, name: GiayToDaNhan, label: {vi: Giấy tờ đã nhận, en: Papers received}, type: list, max: 300, policy: lww}
      - {id: 29, name: GiayToConThieu, label: {vi: Giấy tờ còn thiếu, en: Papers missing}, type: list, max: 300, policy: lww}
      # Between the next two the clock stands still.
      - {id: 30, name: NgayYeuCauBoSung, label: {vi: Yêu cầu bổ sung ngày, en: Papers asked for}, type: datetime, filter: true, sortable: true, policy: lww}
      - {id: 31, name: NgayDuGiayTo, label: {vi: Đủ giấy tờ ngày, en: Papers complete}, type: datetime, policy: lww}
      - {id: 32, name: NguoiNhan, label: {vi: Người nhận kết quả, en: Who took the result}, type: text, max: 200, person: true, policy: lww,
         hint: {vi: "Để trống nếu là chủ hồ sơ", en: "Leave empty if it was the applicant"}}
      - {id: 33, name: NoiTiepNhan, label: {vi: Nơi tiếp nhận khác, en: Received at another office}, type: text, max: 200, policy: lww,
         hint: {vi: "Nơi người dân đã nộp, nếu không phải ở đây", en: "Where the citizen handed it in, if it wasn't here"}}
      - {id: 34, name: NgayDenCoQuanGiaiQuyet, label: {vi: Đến cơ quan giải quyết ngày, en: Came to the competent office}, type: datetime, policy: review}
      - {id: 35, name: GiaoCho, label: {vi: Giao cho, en: Given to}, type: text, list: CanBo, max: 64, filter: true, policy: lww}
      - {id: 36, name: Phi, label: {vi: "Phí, lệ phí (đồng)", en: Fee (đồng)}, type: integer, policy: lww,
         hint: {vi: "0 là miễn phí", en: "0: free of charge"}}
      - {id: 37, name: ThoiHan, label: {vi: Thời hạn theo quy định, en: Term}, type: text, max: 100, policy: lww,
         hint: {vi: "Như quy định lúc tiếp nhận, ví dụ 3 ngày làm việc", en: "As it was at the receipt, in Vietnamese"}}
      - {id: 38, name: NgaySinh, label: {vi: Ngày sinh, en: Date of birth}, type: date, policy: review}
      - {id: 45, name: BoPhan, label: {vi: Bộ phận, en: Department}, type: code, list: BoPhan, filter: true}
      - {id: 46, name: Thon, label: {vi: "Thôn, tổ dân phố", en: Hamlet}, type: code, list: Thon, filter: true}
      - {id: 39, name: NoiDungKhai, label: {vi: Nội dung khai, en: What was asked}, type: list, max: 500, search: true, policy: lww,
         hint: {vi: "Thông tin người dân khai cho thủ tục này", en: "What the procedure has to know, and what the citizen said"}}
      - {id: 60, name: PhieuDaIn, label: {vi: Phiếu đã in, en: Slips printed}, type: list, max: 8000, kept_by: slips}
      - {id: 61, name: TepDinhKem, label: {vi: Tệp, en: Files}, type: files, kind: set, kept_by: files}
      - {id: 62, name: GiaHanLuc, label: {vi: Gia hạn lúc, en: Extended at}, type: datetime, policy: min, kept_by: extensions}
      # A submission to the authority; DESIGN.md beside package node/submit explains them.
      - {id: 70, name: XinGuiLan, label: {vi: Xin gửi lần thứ, en: Handover asked for}, type: integer, sortable: true, policy: max, kept_by: submissions, from: both}
      - {id: 71, name: DaGuiLan, label: {vi: Đã gửi lần thứ, en: Handovers made}, type: integer, policy: max, kept_by: submissions, from: province}
      - {id: 72, name: LienThong, label: {vi: Liên thông, en: Submission}, type: text, max: 32, filter: true, kept_by: submissions, from: province}
      - {id: 73, name: GuiLuc, label: {vi: Gửi lúc, en: Handed over at}, type: datetime, kept_by: submissions, from: province}
      - {id: 74, name: VeGui, label: {vi: Mã lần gửi, en: Ticket of the handover}, type: text, max: 32, kept_by: submissions, from: province}
      - {id: 75, name: GuiBang, label: {vi: Kiểu kết nối đã dùng, en: Adapter used}, type: text, max: 64, kept_by: submissions, from: province}
      - {id: 76, name: CongTraLoi, label: {vi: Cổng trả lời, en: The authority's reason}, type: text, max: 500, kept_by: submissions, from: province}
      # The dossier's way through the office.
      - {id: 80, name: CacBuoc, label: {vi: Các bước, en: Steps}, type: list, max: 8000, kept_by: steps}
      - {id: 81, name: YKien, label: {vi: Ý kiến của lãnh đạo, en: The leader's remark}, type: text, max: 500}
      - {id: 82, name: NguoiTra, label: {vi: Người trả kết quả, en: Handed over by}, type: text, max: 200}
      - {id: 83, name: TrinhKyLuc, label: {vi: Chờ ký, en: Awaiting signature}, type: datetime, sortable: true, kept_by: requests}
      - {id: 84, name: XinGiaHanLuc, label: {vi: Chờ duyệt gia hạn, en: Awaiting approval of an extension}, type: datetime, sortable: true, kept_by: requests}
      - {id: 85, name: HanDeNghi, label: {vi: Ngày hẹn đề nghị, en: Proposed due date}, type: datetime, kept_by: requests}
      - {id: 86, name: LyDoGiaHan, label: {vi: Lý do xin gia hạn, en: Reason for the extension}, type: multiline, max: 2000, kept_by: requests}

    sections:
      - label: {vi: Hồ sơ, en: Dossier}
        fields: [MaTTHC, TenTTHC, NoiDungKhai, MaLinhVuc, KenhThucHien, TrangThaiHoSo, LyDo, BoPhan, GiaoCho, YKien, MaHoSo, MaTrenCong]
      - label: {vi: Người nộp, en: Applicant}
        fields: [ChuHoSo, LoaiDoiTuong, MaDoiTuong, NgaySinh, SoDienThoai, Email, DiaChi, Thon]
      - label: {vi: Thời hạn, en: Dates}
        fields: [MaDonViTiepNhan, NoiTiepNhan, NgayNop, NgayTiepNhan, NgayDenCoQuanGiaiQuyet, ThoiHan, NgayHenTra, CachTinhHan, HenTraLanDau, NgayYeuCauBoSung, NgayDuGiayTo, NgayKetThucXuLy, NgayTra, NguoiTra, NguoiNhan]
      - label: {vi: Giấy tờ và kết quả, en: Papers and result}
        fields: [ThanhPhanHoSo, GiayToDaNhan, GiayToConThieu, GiayToDinhKem, TaiLieuNop, Phi, DanhSachLePhi, MaKetQua]

    # All flag and none refuses: a dossier that comes from another system is as it
    # is, and is better held with a mark than turned away.
    checks:
      - id: received-before-submitted
        order: [NgayNop, NgayTiepNhan]
        severity: flag
        message: {vi: "Ngày tiếp nhận trước ngày nộp; hãy xem lại hai ngày", en: "Received before it was handed in; look at both dates"}
      - id: due-before-received
        order: [NgayTiepNhan, NgayHenTra]
        severity: flag
        message: {vi: "Ngày hẹn trả trước ngày tiếp nhận; hãy xem lại giấy hẹn", en: "Due before it was received; look at the slip"}
      - id: finished-before-received
        order: [NgayTiepNhan, NgayKetThucXuLy]
        severity: flag
        message: {vi: "Kết thúc xử lý trước khi tiếp nhận; hãy xem lại hai ngày", en: "Finished before it was received; look at both dates"}
      - id: returned-before-finished
        order: [NgayKetThucXuLy, NgayTra]
        severity: flag
        message: {vi: "Trả kết quả trước khi xử lý xong; hãy xem lại hai ngày", en: "Handed over before it was finished; look at both dates"}
      - id: finished-not-marked
        when: {field: NgayKetThucXuLy, set: true}
        then: {field: TrangThaiHoSo, in: ["3", "7", "8", "9", "10"]}
        severity: flag
        message: {vi: "Có ngày kết thúc nhưng trạng thái chưa kết thúc; hãy xem lại trạng thái", en: "Has a finishing date but its status is still open; look at the status"}
      # A known system filled in "today" here. Ours holds the dossier and says so.
      - id: marked-not-finished
        when: {field: TrangThaiHoSo, in: ["9", "10"]}
        then: {field: NgayKetThucXuLy, set: true}
        severity: flag
        message: {vi: "Đã xong nhưng thiếu ngày kết thúc xử lý; hãy điền ngày thực tế", en: "Finished, but the finishing date is missing; ask for the true date and fill it in"}
      - id: returned-not-marked
        when: {field: NgayTra, set: true}
        then: {field: TrangThaiHoSo, in: ["3", "7", "8", "10"]}
        severity: flag
        message: {vi: "Có ngày trả kết quả nhưng trạng thái chưa trả; hãy xem lại trạng thái", en: "Has a date of handing over but its status says otherwise; look at the status"}
      - id: marked-not-returned
        when: {field: TrangThaiHoSo, in: ["10"]}
        then: {field: NgayTra, set: true}
        severity: flag
        message: {vi: "Đã trả kết quả nhưng thiếu ngày trả; hãy điền ngày thực tế", en: "Handed over, but the date is missing; ask for the true date and fill it in"}
      - id: received-without-date
        when: {field: TrangThaiHoSo, in: ["2", "4", "5", "6", "8", "9", "10"]}
        then: {field: NgayTiepNhan, set: true}
        severity: flag
        message: {vi: "Đã tiếp nhận nhưng thiếu ngày tiếp nhận; hãy điền ngày thực tế", en: "Accepted, but the date of receipt is missing; fill in the true date"}
      - id: return-without-reason
        when: {field: TrangThaiHoSo, in: ["3", "5", "8"]}
        then: {field: LyDo, set: true}
        severity: flag
        message: {vi: "Chưa nêu lý do không tiếp nhận, yêu cầu bổ sung hoặc dừng xử lý; hãy ghi lý do", en: "No reason is given for not accepting, asking for papers or stopping; write it"}

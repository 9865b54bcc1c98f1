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
    source: Danh mục KenhThucHien của hệ thống quốc gia, chưa đối chiếu bản gốc
    confidence: S
    items:
      - {code: "1", label: {vi: Trực tiếp, en: In person}}
      - {code: "2", label: {vi: Trực tuyến, en: Online}}
      - {code: "3", label: {vi: Bưu chính, en: By post}}

  LoaiDoiTuong:
    label: {vi: Loại đối tượng, en: Kind of applicant}
    source: Danh mục LoaiDoiTuong của hệ thống quốc gia, chưa đối chiếu bản gốc
    confidence: S
    items:
      - {code: "0", label: {vi: Công dân, en: Citizen}}
      - {code: "1", label: {vi: Doanh nghiệp, en: Enterprise}}
      - {code: "2", label: {vi: Hộ kinh doanh, en: Household business}}

  # The next three describe papers and payments. No field uses them yet; they are
  # here so that an import or a form that needs them finds the codes in one place.
  LoaiBan:
    label: {vi: Loại bản, en: Kind of copy}
    source: Danh mục LoaiBan của hệ thống quốc gia, chưa đối chiếu bản gốc
    confidence: S
    items:
      - {code: "0", label: {vi: Bản chính, en: Original}}
      - {code: "1", label: {vi: Bản sao, en: Copy}}
      - {code: "2", label: {vi: Bản điện tử, en: Electronic}}

  TrangThaiSoHoa:
    label: {vi: Trạng thái số hóa, en: Digitisation}
    source: Danh mục TrangThaiSoHoa của hệ thống quốc gia, chưa đối chiếu bản gốc
    confidence: S
    items:
      - {code: "0", label: {vi: Chưa số hóa, en: None}}
      - {code: "1", label: {vi: Đã số hóa, en: Digitised}}
      - {code: "2", label: {vi: Sử dụng lại, en: Reused}}
      - {code: "3", label: {vi: Sử dụng lại từ kết quả của hồ sơ khác, en: Reused from another dossier's result}}

  # The codes are known, what they mean is not.
  DuocThanhToanTrucTuyen:
    label: {vi: Được thanh toán trực tuyến, en: Online payment}
    source: Các mã 1 và 2 của hệ thống quốc gia; chưa rõ nghĩa, chưa đối chiếu bản gốc
    confidence: S
    items:
      - {code: "1", label: {vi: "Mã 1 của Cổng", en: "The portal's code 1"}}
      - {code: "2", label: {vi: "Mã 2 của Cổng", en: "The portal's code 2"}}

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

  # What a citizen was told, through the head of her hamlet or directly.
  LoiNhan:
    label: {vi: Lời nhắn, en: Messages}
    source: Do Vùng Xa đặt ra cho tờ báo trưởng thôn; không phải danh mục chính thức
    items:
      - {code: ket-qua, label: {vi: Mời đến nhận kết quả, en: Come for the result}}
      - {code: moi-den, label: {vi: Mời đến làm tiếp hồ sơ, en: Come to continue the dossier}}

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
    source: Tên trường và mã của hệ thống quốc gia, chưa đối chiếu bản gốc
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
    work: {department: BoPhan, hamlet: Thon, field: MaLinhVuc}
    person: {name: ChuHoSo, number: MaDoiTuong, phone: SoDienThoai, address: DiaChi, email: Email, born: NgaySinh}
    clock: {procedure: MaTTHC, elsewhere: NgayDenCoQuanGiaiQuyet, term: ThoiHan, steps: CachTinhHan, first: HenTraLanDau}

    slips: {name: ChuHoSo, number: MaDoiTuong, address: DiaChi, phone: SoDienThoai, email: Email, procedure: TenTTHC, procedure_code: MaTTHC, papers: GiayToDaNhan, missing: GiayToConThieu,
      term: ThoiHan, received: NgayTiepNhan, due: NgayHenTra, first_due: HenTraLanDau, fee: Phi, reason: LyDo, stopped: NgayKetThucXuLy}

    # The columns follow one province's software of 2025. Those of TT 13/2026/TT-BTP were not found.
    book: {date: NgayTiepNhan, open: ["9"], later: [MaTrenCong]}
    printed:
      title: {vi: Sổ theo dõi hồ sơ, en: Tracking register of dossiers}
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
      # A request that the office has prepared for a citizen is received only once she has signed it.
      - id: receive-signed
        label: {vi: "Đã ký đề nghị, tiếp nhận", en: "Signed, receive it"}
        from: ["1"]
        to: "2"
        if: [{field: SoanCho, set: true}, {field: NgayTiepNhan, set: false}]
        sets: [NgayTiepNhan]
        clock: start
        slip: receipt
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
        excludes: [finish, hand-over]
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

    # How to reach the citizen, the papers, the fee and the result's number can change without a new signature.
    signed:
      fields: [MaTTHC, ChuHoSo, LoaiDoiTuong, MaDoiTuong, NgaySinh, NamSinh, DiaChi]
      while: {field: TrangThaiHoSo, in: ["9", "10"]}
      final: ["10"]
      move: sign
      again: submit

    database: [MaHoSo, MaTTHC, MaLinhVuc, KenhThucHien, LoaiDoiTuong, MaDonViTiepNhan, TrangThaiHoSo, BoPhan, Thon, Phi,
      NgayNop, NgayTiepNhan, NgayHenTra, HenTraLanDau, NgayYeuCauBoSung, NgayDuGiayTo, NgayKetThucXuLy, NgayTra, _received, _resolved, _due, _first_due, _closed, _extended]
    privacy:
      personal: [GiayToDinhKem, TaiLieuNop, GiayToDaNhan, GiayToConThieu, LyDo, NguoiNhan, CongTraLoi, YKien,
        LyDoGiaHan, SoanCho, ThanhPhanHoSo, KhacDanhSach]
      # The procedure with its fees and term, numbers, offices and officers, and what the province notes of a submission.
      not_personal: [TenTTHC, DanhSachLePhi, ThoiHan, CachTinhHan, MaTrenCong, MaKetQua, SoBienLai, NoiTiepNhan,
        GiaoCho, NguoiTra, NguoiThuPhi, LienThong, VeGui, GuiBang, NguonDanhSach, CanBoTheoDanhSach,
        KenhTheoNguon]
      disclosed: [MaHoSo, MaTrenCong, TenTTHC, Thon, NgayTiepNhan, NgayHenTra, NgayKetThucXuLy, NgayTra, TrangThaiHoSo,
        MaKetQua, LyDo, GiayToDaNhan, GiayToConThieu, Phi, LyDoMienPhi, NgayThuPhi, SoBienLai, TinhTrangHonNhan,
        MucDich, SoSoDo, SoToBanDo, SoThua, DiaChiNhaDat, DienTich, DatDangDung, DatSeDung, LoaiHo, KhongBaoQuaThon, DaBao,
        DaBaoLuc, ThanhPhanHoSo]
      people:
        - {name: TenTre, number: SoDinhDanhTre, born: NgaySinhTre}
        - {name: TenMe, number: SoDinhDanhMe}
        - {name: TenCha, number: SoDinhDanhCha}
        - {name: TenChaMe, number: SoDinhDanhChaMe}
        - {name: TenVoChong, number: SoDinhDanhVoChong, born: NgaySinhVoChong, address: NoiOVoChong}
        - {name: TenNguoiMat, number: SoDinhDanhNguoiMat, born: NgaySinhNguoiMat, address: NoiOCuoi}
        - {name: TenDuongSu, number: SoDinhDanhDuongSu, born: NgaySinhDuongSu}
        - {name: TenGiamHo, number: SoDinhDanhGiamHo}
        - {name: TenBenKia, address: DiaChiBenKia}
        - {name: TenChuNha}
        - {name: NguoiNhanThay}
        - {name: NguoiNhan}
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
         hint: {vi: "Sửa lại nếu việc đã kết thúc từ trước", en: "Change it if the work ended earlier"}}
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
         hint: {vi: "Ghi ngắn gọn, để người dân đọc cũng hiểu", en: "Keep it short, in words that the citizen understands"}}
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
      - {id: 36, name: Phi, label: {vi: "Phí, lệ phí (đồng)", en: Fee (đồng)}, type: integer, policy: review,
         hint: {vi: "0 là miễn phí", en: "0: free of charge"}}
      - {id: 37, name: ThoiHan, label: {vi: Thời hạn theo quy định, en: Term}, type: text, max: 100, policy: lww,
         hint: {vi: "Như quy định lúc tiếp nhận, ví dụ 3 ngày làm việc", en: "As it was at the receipt, in Vietnamese"}}
      - {id: 38, name: NgaySinh, label: {vi: Ngày sinh, en: Date of birth}, type: date, year: NamSinh, policy: review}
      - {id: 45, name: BoPhan, label: {vi: Bộ phận, en: Department}, type: code, list: BoPhan, filter: true}
      - {id: 46, name: Thon, label: {vi: "Thôn, tổ dân phố", en: Hamlet}, type: code, list: Thon, filter: true}
      - {id: 39, name: NoiDungKhai, label: {vi: Nội dung khai, en: What was asked}, type: list, max: 500, search: true, policy: lww,
         hint: {vi: "Thông tin người dân khai cho thủ tục này", en: "What the procedure has to know, and what the citizen said"}}
      - {id: 60, name: PhieuDaIn, label: {vi: Phiếu đã lập, en: Slips prepared}, type: list, max: 8000, kept_by: slips}
      - {id: 61, name: TepDinhKem, label: {vi: Tệp, en: Files}, type: files, kind: set, kept_by: files}
      - {id: 62, name: GiaHanLuc, label: {vi: Gia hạn lúc, en: Extended at}, type: datetime, policy: min, kept_by: extensions}
      # A submission to the authority; DESIGN.md beside package node/office/dossiers/submit explains them.
      - {id: 70, name: XinGuiLan, label: {vi: Xin gửi lần thứ, en: Handover asked for}, type: integer, sortable: true, policy: max, kept_by: submissions, from: both}
      - {id: 71, name: DaGuiLan, label: {vi: Đã gửi lần thứ, en: Handovers made}, type: integer, policy: max, kept_by: submissions, from: province}
      - {id: 72, name: LienThong, label: {vi: Liên thông, en: Submission}, type: text, max: 32, filter: true, kept_by: submissions, from: province}
      - {id: 73, name: GuiLuc, label: {vi: Gửi lúc, en: Handed over at}, type: datetime, kept_by: submissions, from: province}
      - {id: 74, name: VeGui, label: {vi: Mã lần gửi, en: Ticket of the handover}, type: text, max: 32, kept_by: submissions, from: province}
      - {id: 75, name: GuiBang, label: {vi: Kiểu kết nối đã dùng, en: Adapter used}, type: text, max: 64, kept_by: submissions, from: province}
      - {id: 76, name: CongTraLoi, label: {vi: Cổng trả lời, en: The authority's reason}, type: text, max: 500, kept_by: submissions, from: province}
      # What the imports of official lists keep; DESIGN.md beside package node/office/dossiers/portal explains them.
      - {id: 63, name: NguonDanhSach, label: {vi: Nguồn danh sách, en: Source of its lists}, type: text, max: 64,
         kept_by: portal}
      - {id: 64, name: CanBoTheoDanhSach, label: {vi: Cán bộ theo danh sách, en: Officers in its lists}, type: list,
         max: 200, kept_by: listed_holders}
      - {id: 65, name: KhacDanhSach, label: {vi: Chỗ giữ khác danh sách, en: Differences from its lists}, type: list,
         max: 100, kept_by: portal}
      - {id: 66, name: KenhTheoNguon, label: {vi: Kênh ghi theo nguồn, en: Channel taken from its source}, type: code,
         list: KenhThucHien, kept_by: portal}
      # The dossier's way through the office.
      - {id: 79, name: SoTepDaXoa, label: {vi: Số tệp đã xóa, en: Files erased}, type: integer, kept_by: erasures}
      - {id: 80, name: CacBuoc, label: {vi: Các bước, en: Steps}, type: list, max: 8000, kept_by: steps}
      - {id: 81, name: YKien, label: {vi: Ý kiến của lãnh đạo, en: The leader's remark}, type: text, max: 500}
      - {id: 82, name: NguoiTra, label: {vi: Người trả kết quả, en: Handed over by}, type: text, max: 200}
      - {id: 83, name: TrinhKyLuc, label: {vi: Chờ ký, en: Awaiting signature}, type: datetime, sortable: true, kept_by: requests}
      - {id: 84, name: XinGiaHanLuc, label: {vi: Chờ duyệt gia hạn, en: Awaiting approval of an extension}, type: datetime, sortable: true, kept_by: requests}
      - {id: 85, name: HanDeNghi, label: {vi: Ngày hẹn đề nghị, en: Proposed due date}, type: datetime, kept_by: requests}
      - {id: 86, name: LyDoGiaHan, label: {vi: Lý do xin gia hạn, en: Reason for the extension}, type: multiline, max: 2000, kept_by: requests}
      - {id: 88, name: DaKyDuyet, label: {vi: Nội dung đã ký duyệt, en: What was signed}, type: text, max: 8000,
         kept_by: signature}
      - {id: 95, name: LyDoDinhChinh, label: {vi: Lý do đính chính, en: Reason for the correction}, type: text,
         max: 500, kept_by: corrections}
      - {id: 98, name: CacLanKetThuc, label: {vi: Các lần kết thúc trước, en: Earlier endings}, type: list, max: 1000,
         kept_by: reopenings}
      - {id: 99, name: MoLaiLuc, label: {vi: Mở lại lúc, en: Reopened at}, type: datetime, sortable: true,
         kept_by: reopenings}
      - {id: 96, name: CacLanHoanPhi, label: {vi: Các lần hoàn tiền, en: Refunds}, type: list, max: 2000,
         kept_by: refunds}
      - {id: 97, name: HoanPhiLuc, label: {vi: Hoàn tiền lúc, en: Refunded at}, type: datetime, kept_by: refunds}
      # The sheet for the hamlet's head. If one machine notes a refusal while another clears it, the refusal stands.
      - {id: 90, name: KhongBaoQuaThon, type: bool, policy: max,
         label: {vi: Không muốn báo qua trưởng thôn, en: Not to be told through the hamlet's head}}
      - {id: 91, name: DaBao, label: {vi: Lời đã nhắn, en: Message given}, type: code, list: LoiNhan}
      - {id: 92, name: DaBaoLuc, label: {vi: Nhắn lúc, en: Message given at}, type: datetime}
      - {id: 87, name: SoanCho, label: {vi: Soạn sẵn cho nhân khẩu, en: Prepared for the resident}, type: text, max: 64,
         kept_by: benefits}
      # A person who knows only the year of her birth has it here, and NgaySinh stays empty.
      - {id: 100, name: NamSinh, label: {vi: Năm sinh, en: Year of birth}, type: integer, policy: review,
         hint: {vi: Khi chỉ biết năm, en: If only the year is known}}
      - {id: 101, name: LyDoMienPhi, label: {vi: Lý do miễn phí, en: Reason for the exemption}, type: code,
         list: LyDoMienPhi, max: 200}
      - {id: 102, name: NgayThuPhi, label: {vi: Thu phí lúc, en: Fee paid}, type: datetime, filter: true,
         sortable: true, policy: review}
      - {id: 103, name: NguoiThuPhi, label: {vi: Người thu phí, en: Who took the fee}, type: text, person: true,
         policy: review}
      - {id: 104, name: SoBienLai, label: {vi: Số biên lai điện tử, en: Electronic receipt number}, type: text, max: 64,
         search: true, policy: review}
      # Answers to the questions of procedures, which are listed under "answers" below.
      - {id: 110, name: TenTre, label: {vi: Họ tên trẻ, en: Child's name}, type: text, person: true, answer: true}
      - {id: 111, name: GioiTinhTre, label: {vi: Giới tính của trẻ, en: Child's sex}, type: code, list: GioiTinh,
         answer: true}
      - {id: 112, name: NgaySinhTre, label: {vi: Ngày sinh của trẻ, en: Child's date of birth}, type: date,
         year: NamSinhTre, answer: true}
      - {id: 113, name: NamSinhTre, label: {vi: Năm sinh của trẻ, en: Child's year of birth}, type: integer,
         answer: true}
      - {id: 114, name: SoDinhDanhTre, label: {vi: Số định danh của trẻ, en: Child's identity number}, type: text,
         max: 64, answer: true}
      - {id: 115, name: DanTocTre, label: {vi: Dân tộc của trẻ, en: Child's ethnicity}, type: code, list: DanToc,
         answer: true}
      - {id: 116, name: NoiSinh, label: {vi: Nơi sinh của trẻ, en: Child's place of birth}, type: text, max: 400,
         answer: true}
      - {id: 117, name: QueQuan, label: {vi: Quê quán của trẻ, en: Child's home town}, type: text, max: 400,
         answer: true}
      - {id: 118, name: TenMe, label: {vi: Họ tên mẹ, en: Mother's name}, type: text, person: true, answer: true}
      - {id: 119, name: SoDinhDanhMe, label: {vi: Số định danh của mẹ, en: Mother's identity number}, type: text,
         max: 64, answer: true}
      - {id: 120, name: TenCha, label: {vi: Họ tên cha, en: Father's name}, type: text, person: true, answer: true}
      - {id: 121, name: SoDinhDanhCha, label: {vi: Số định danh của cha, en: Father's identity number}, type: text,
         max: 64, answer: true}
      - {id: 122, name: TenChaMe, label: {vi: Họ tên cha hoặc mẹ, en: Parent's name}, type: text, person: true,
         answer: true}
      - {id: 123, name: SoDinhDanhChaMe, label: {vi: Số định danh của cha hoặc mẹ, en: Parent's identity number},
         type: text, max: 64, answer: true}
      - {id: 124, name: TenVoChong, label: {vi: Họ tên người kết hôn cùng, en: Partner's name}, type: text,
         person: true, answer: true}
      - {id: 125, name: GioiTinhVoChong, label: {vi: Giới tính người kết hôn cùng, en: Partner's sex}, type: code,
         list: GioiTinh, answer: true}
      - {id: 126, name: NgaySinhVoChong, label: {vi: Ngày sinh người kết hôn cùng, en: Partner's date of birth},
         type: date, year: NamSinhVoChong, answer: true}
      - {id: 127, name: NamSinhVoChong, label: {vi: Năm sinh người kết hôn cùng, en: Partner's year of birth},
         type: integer, answer: true}
      - {id: 128, name: SoDinhDanhVoChong, label: {vi: Số định danh người kết hôn cùng, en: Partner's identity number},
         type: text, max: 64, answer: true}
      - {id: 129, name: DanTocVoChong, label: {vi: Dân tộc người kết hôn cùng, en: Partner's ethnicity}, type: code,
         list: DanToc, answer: true}
      - {id: 130, name: NoiOVoChong, label: {vi: Nơi cư trú người kết hôn cùng, en: Partner's residence}, type: text,
         max: 400, answer: true}
      - {id: 131, name: TinhTrangHonNhan, label: {vi: Tình trạng hôn nhân, en: Marital status}, type: text, max: 400,
         answer: true}
      - {id: 132, name: NgayTraoGiay, label: {vi: Ngày trao giấy kết hôn, en: Day of the ceremony}, type: date,
         answer: true}
      - {id: 133, name: NoiKetHon, label: {vi: Nơi dự định kết hôn, en: Intended place of marriage}, type: text,
         max: 400, answer: true}
      - {id: 134, name: TenNguoiMat, label: {vi: Họ tên người mất, en: Name of the deceased}, type: text, person: true,
         answer: true}
      - {id: 135, name: SoDinhDanhNguoiMat, label: {vi: Số định danh người mất, en: Identity number of the deceased},
         type: text, max: 64, answer: true}
      - {id: 136, name: NgaySinhNguoiMat, label: {vi: Ngày sinh người mất, en: Date of birth of the deceased},
         type: date, year: NamSinhNguoiMat, answer: true}
      - {id: 137, name: NamSinhNguoiMat, label: {vi: Năm sinh người mất, en: Year of birth of the deceased},
         type: integer, answer: true}
      - {id: 138, name: NgayMat, label: {vi: Ngày mất, en: Date of death}, type: date, answer: true}
      - {id: 139, name: GioMat, label: {vi: Giờ mất, en: Time of death}, type: text, max: 400, answer: true}
      - {id: 140, name: NoiMat, label: {vi: Nơi mất, en: Place of death}, type: text, max: 400, answer: true}
      - {id: 141, name: NguyenNhanMat, label: {vi: Nguyên nhân mất, en: Cause of death}, type: text, max: 400,
         answer: true}
      - {id: 142, name: NoiOCuoi, label: {vi: Nơi cư trú cuối cùng, en: Last residence}, type: text, max: 400,
         answer: true}
      - {id: 143, name: GiayBaoTu, label: {vi: Giấy báo tử, en: Death notice}, type: text, max: 400, answer: true}
      - {id: 144, name: TenDuongSu, label: {vi: "Họ tên người hưởng, đương sự", en: Name of the person concerned},
         type: text, person: true, answer: true}
      - {id: 145, name: SoDinhDanhDuongSu,
         label: {vi: Số định danh của đương sự, en: Identity number of the person concerned}, type: text,
         max: 64, answer: true}
      - {id: 146, name: NgaySinhDuongSu,
         label: {vi: "Ngày sinh người hưởng, đương sự", en: Date of birth of the person concerned}, type: date,
         year: NamSinhDuongSu, answer: true}
      - {id: 147, name: NamSinhDuongSu,
         label: {vi: "Năm sinh người hưởng, đương sự", en: Year of birth of the person concerned}, type: integer,
         answer: true}
      - {id: 148, name: TenGiamHo, label: {vi: Họ tên người giám hộ, en: Guardian's name}, type: text, person: true,
         answer: true}
      - {id: 149, name: SoDinhDanhGiamHo, label: {vi: Số định danh người giám hộ, en: Guardian's identity number},
         type: text, max: 64, answer: true}
      - {id: 150, name: LoaiGiamHo, label: {vi: Loại giám hộ, en: Kind of guardianship}, type: text, max: 400,
         answer: true}
      - {id: 151, name: QuanHe, label: {vi: Quan hệ với đương sự, en: Relationship}, type: text, max: 400, answer: true}
      - {id: 152, name: LyDoDeNghi, label: {vi: Lý do đề nghị, en: Reason for the request}, type: text, max: 400,
         answer: true}
      - {id: 153, name: MucDich, label: {vi: Mục đích sử dụng giấy, en: Purpose}, type: text, max: 400, answer: true}
      - {id: 154, name: NoiDungDeNghi, label: {vi: Việc đề nghị, en: What is requested}, type: text, max: 400,
         answer: true}
      - {id: 155, name: ChungCu, label: {vi: Chứng cứ đã nộp, en: Evidence}, type: text, max: 400, answer: true}
      - {id: 156, name: NguoiLamChung, label: {vi: Người làm chứng, en: Witnesses}, type: text, max: 400, answer: true}
      - {id: 157, name: TenGiayTo, label: {vi: Giấy tờ cần chứng thực, en: Paper to certify}, type: text, max: 400,
         answer: true}
      - {id: 158, name: SoTrang, label: {vi: Số trang bản chính, en: Pages of the original}, type: integer,
         answer: true}
      - {id: 159, name: SoBan, label: {vi: Số bản xin cấp, en: Copies requested}, type: integer, answer: true}
      - {id: 160, name: SoChungThuc, label: {vi: Số chứng thực, en: Certification number}, type: text, max: 400,
         answer: true}
      - {id: 161, name: QuyenSo, label: {vi: Quyển số, en: Book number}, type: text, max: 400, answer: true}
      - {id: 162, name: NguoiKyChungThuc, label: {vi: Người ký chứng thực, en: Certified by}, type: text, max: 400,
         answer: true}
      - {id: 163, name: SoGiayCu, label: {vi: Số của giấy đã cấp, en: Number of the earlier paper}, type: text,
         max: 400, answer: true}
      - {id: 164, name: NgayGiayCu, label: {vi: Ngày của giấy đã cấp, en: Date of the earlier paper}, type: date,
         answer: true}
      - {id: 165, name: NoiDaDangKy, label: {vi: Nơi đã đăng ký, en: Place of registration}, type: text, max: 400,
         answer: true}
      - {id: 166, name: SoSoDo, label: {vi: Số sổ đỏ, en: Land certificate number}, type: text, max: 400, answer: true}
      - {id: 167, name: SoToBanDo, label: {vi: Số tờ bản đồ, en: Map sheet}, type: text, max: 400, answer: true}
      - {id: 168, name: SoThua, label: {vi: Số thửa, en: Parcel number}, type: text, max: 400, answer: true}
      - {id: 169, name: DiaChiNhaDat, label: {vi: "Địa chỉ nhà, đất", en: Address of the property}, type: text,
         max: 400, answer: true}
      - {id: 170, name: DienTich, label: {vi: Diện tích (m2), en: Area (m2)}, type: text, max: 64, answer: true}
      - {id: 171, name: SoThuaMoi, label: {vi: Số thửa sau khi làm, en: Parcels afterwards}, type: integer,
         answer: true}
      - {id: 172, name: DoiChu, label: {vi: Có đổi chủ không, en: Change of owner}, type: text, max: 400, answer: true}
      - {id: 173, name: DoLai, label: {vi: Có đo lại không, en: New survey}, type: text, max: 400, answer: true}
      - {id: 174, name: TheChap, label: {vi: Sổ có đang thế chấp không, en: Mortgaged}, type: text, max: 400,
         answer: true}
      - {id: 175, name: DatDangDung, label: {vi: Đất đang dùng vào việc gì, en: Present use of the land}, type: text,
         max: 400, answer: true}
      - {id: 176, name: DatSeDung, label: {vi: Đất sẽ dùng vào việc gì, en: Intended use of the land}, type: text,
         max: 400, answer: true}
      - {id: 177, name: NguonGocDat, label: {vi: Nguồn gốc đất, en: Origin of the land}, type: text, max: 400,
         answer: true}
      - {id: 178, name: DungDatTu, label: {vi: Dùng đất từ khi nào, en: Land used since}, type: text, max: 400,
         answer: true}
      - {id: 179, name: TaiSanTrenDat, label: {vi: "Nhà, công trình trên đất", en: Buildings on the land}, type: text,
         max: 400, answer: true}
      - {id: 180, name: TranhChap, label: {vi: "Tranh chấp nhà, đất", en: Dispute}, type: text, max: 400, answer: true}
      - {id: 181, name: TenBenKia, label: {vi: Họ tên bên kia, en: Other party's name}, type: text, person: true,
         answer: true}
      - {id: 182, name: DiaChiBenKia, label: {vi: Địa chỉ bên kia, en: Other party's address}, type: text, max: 400,
         answer: true}
      - {id: 183, name: SoNguoiO, label: {vi: Số người ở, en: Occupants}, type: integer, answer: true}
      - {id: 184, name: HinhThucO, label: {vi: "Thuê, mượn hay ở nhờ", en: Tenure}, type: text, max: 400, answer: true}
      - {id: 185, name: TenChuNha, label: {vi: Họ tên chủ nhà, en: House owner's name}, type: text, person: true,
         answer: true}
      - {id: 186, name: DienHuong, label: {vi: Thuộc diện nào, en: Eligible group}, type: text, max: 400, answer: true}
      - {id: 187, name: LoaiHo, label: {vi: Hộ nghèo hay cận nghèo, en: Poor or near-poor household}, type: text,
         max: 400, answer: true}
      - {id: 188, name: CheDoDangHuong, label: {vi: Chế độ đang hưởng, en: Current benefits}, type: text, max: 400,
         answer: true}
      - {id: 189, name: KhuyetTat, label: {vi: Tình trạng khuyết tật, en: Disability}, type: text, max: 400,
         answer: true}
      - {id: 190, name: ThanNhan, label: {vi: "Con, thân nhân", en: Children and relatives}, type: text, max: 400,
         answer: true}
      - {id: 191, name: NguoiNhanThay, label: {vi: Người nhận tiền thay, en: Payee}, type: text, person: true,
         answer: true}
      - {id: 192, name: CachNhanTien, label: {vi: Cách nhận tiền, en: Method of payment}, type: text, max: 400,
         answer: true}
      - {id: 193, name: TaiKhoan, label: {vi: Tài khoản nhận tiền, en: Bank account}, type: text, max: 400,
         answer: true}
      - {id: 194, name: TruongLop, label: {vi: "Trường, lớp", en: School and class}, type: text, max: 400, answer: true}
      - {id: 195, name: DenNha, label: {vi: Hội đồng cần đến nhà, en: Home visit}, type: text, max: 400, answer: true}
      - {id: 196, name: CachTruong, label: {vi: Nhà cách trường (km), en: Distance to school (km)}, type: text, max: 64,
         answer: true}
      - {id: 197, name: DiaHinh, label: {vi: Đường đến trường, en: Way to school}, type: text, max: 400, answer: true}

    sections:
      - label: {vi: Hồ sơ, en: Dossier}
        fields: [MaTTHC, TenTTHC, NoiDungKhai, MaLinhVuc, KenhThucHien, TrangThaiHoSo, LyDo, BoPhan, GiaoCho, YKien, MaHoSo, MaTrenCong]
      - label: {vi: Người nộp, en: Applicant}
        fields: [ChuHoSo, LoaiDoiTuong, MaDoiTuong, NgaySinh, NamSinh, SoDienThoai, Email, DiaChi, Thon,
          KhongBaoQuaThon, DaBao, DaBaoLuc]
      - label: {vi: Thời hạn, en: Dates}
        fields: [MaDonViTiepNhan, NoiTiepNhan, NgayNop, NgayTiepNhan, NgayDenCoQuanGiaiQuyet, ThoiHan, NgayHenTra, CachTinhHan, HenTraLanDau, NgayYeuCauBoSung, NgayDuGiayTo, NgayKetThucXuLy, NgayTra, NguoiTra, NguoiNhan]
      - label: {vi: Giấy tờ và kết quả, en: Papers and result}
        fields: [ThanhPhanHoSo, GiayToDaNhan, GiayToConThieu, GiayToDinhKem, TaiLieuNop, MaKetQua]
      - label: {vi: "Phí, lệ phí", en: Fee}
        fields: [Phi, LyDoMienPhi, NgayThuPhi, NguoiThuPhi, SoBienLai, DanhSachLePhi]

    fee: {amount: Phi, paid: NgayThuPhi, officer: NguoiThuPhi, receipt: SoBienLai, exemption: LyDoMienPhi,
      copies: SoBan, pages: SoTrang}

    # What each procedure asks. Stored dossiers are read by these labels, so a reworded one stays under formerly.
    answers:
      lines: NoiDungKhai
      subjects: [TenTre, TenNguoiMat, TenDuongSu]
      roles:
        mother: {label: {vi: Mẹ của trẻ, en: The mother}, name: TenMe, number: SoDinhDanhMe, sex: female}
        father: {label: {vi: Cha của trẻ, en: The father}, name: TenCha, number: SoDinhDanhCha, sex: male}
        parent: {label: {vi: Cha hoặc mẹ, en: The parent}, name: TenChaMe, number: SoDinhDanhChaMe}
        guardian: {label: {vi: Người giám hộ, en: The guardian}, name: TenGiamHo, number: SoDinhDanhGiamHo}
        self: {label: {vi: Chính đương sự, en: The person concerned}, name: TenDuongSu, number: SoDinhDanhDuongSu,
          born: NgaySinhDuongSu}
      procedures:
        "1.001193": # Khai sinh
          applicant: [mother, father]
          questions:
            - {id: child_name, field: TenTre, label: "Họ, chữ đệm, tên trẻ", required: true}
            - {id: child_sex, field: GioiTinhTre, label: Giới tính, required: true}
            - {id: child_birth_date, field: NgaySinhTre, label: Ngày sinh, required: true}
            - {id: birth_place, field: NoiSinh, label: Nơi sinh, required: true}
            - {id: child_ethnicity, field: DanTocTre, label: Dân tộc, required: true}
            - {id: home_town, field: QueQuan, label: Quê quán, required: true}
            - {id: mother_name, field: TenMe}
            - {id: mother_id, field: SoDinhDanhMe}
            - {id: father_name, field: TenCha}
            - {id: father_id, field: SoDinhDanhCha}
        "1.000894": # Kết hôn
          questions:
            - {id: partner_name, field: TenVoChong, required: true, formerly: Họ tên người kia}
            - {id: partner_sex, field: GioiTinhVoChong}
            - {id: partner_birth_date, field: NgaySinhVoChong, required: true, formerly: Ngày sinh người kia}
            - {id: partner_id, field: SoDinhDanhVoChong, required: true, formerly: Số định danh người kia}
            - {id: partner_ethnicity, field: DanTocVoChong, required: true, formerly: Dân tộc người kia}
            - {id: partner_residence, field: NoiOVoChong, required: true, formerly: Nơi cư trú người kia}
            - {id: status_check, field: TinhTrangHonNhan, label: Kết quả tra cứu hôn nhân của hai bên}
            - {id: handover_date, field: NgayTraoGiay, label: Ngày trao giấy chứng nhận}
        "1.000656": # Khai tử
          questions:
            - {id: dead_name, field: TenNguoiMat, required: true}
            - {id: dead_id, field: SoDinhDanhNguoiMat}
            - {id: dead_birth_date, field: NgaySinhNguoiMat}
            - {id: death_date, field: NgayMat, label: Ngày mất (dương lịch), required: true}
            - {id: death_time, field: GioMat}
            - {id: death_place, field: NoiMat, required: true}
            - {id: death_cause, field: NguyenNhanMat, label: Nguyên nhân}
            - {id: last_residence, field: NoiOCuoi, required: true}
            - {id: notice_number, field: GiayBaoTu, label: Số giấy báo tử}
            - {id: relation, field: QuanHe, label: Quan hệ với người mất, required: true}
        "2.000815": # Chứng thực bản sao
          questions:
            - {id: doc_title, field: TenGiayTo, label: Tên giấy tờ, required: true}
            - {id: page_count, field: SoTrang, required: true}
            - {id: copy_count, field: SoBan, label: Số bản sao, required: true}
            - {id: cert_number, field: SoChungThuc}
            - {id: book_number, field: QuyenSo}
            - {id: signer, field: NguoiKyChungThuc, label: "Người ký, chức danh"}
        "2.000884": # Chứng thực chữ ký
          questions:
            - {id: doc_title, field: TenGiayTo, label: Tên giấy tờ, required: true}
            - {id: doc_count, field: SoBan, label: Số bản, required: true}
            - {id: sign_kind, field: NoiDungDeNghi, label: "Ký, điểm chỉ, hay không thể ký", required: true}
            - {id: cert_number, field: SoChungThuc}
            - {id: book_number, field: QuyenSo}
            - {id: signer, field: NguoiKyChungThuc, label: "Người ký chứng thực, chức danh"}
        "1.004873": # Tình trạng hôn nhân
          questions:
            - {id: purpose, field: MucDich, label: Dùng để làm gì, required: true}
            - {id: marital_status, field: TinhTrangHonNhan, required: true}
            - {id: proof_number, field: SoGiayCu, label: Số bản án hoặc trích lục khai tử}
            - {id: proof_date, field: NgayGiayCu, label: Ngày của giấy đó}
            - {id: partner_name, field: TenVoChong, label: Sẽ kết hôn với ai}
            - {id: marriage_place, field: NoiKetHon, label: Nơi dự định đăng ký kết hôn}
            - {id: copy_count, field: SoBan, label: "Số bản (để kết hôn: 1)", required: true}
        "2.000635": # Trích lục hộ tịch
          applicant: [self]
          questions:
            - {id: event_kind, field: NoiDungDeNghi, label: "Loại việc (khai sinh, kết hôn, khai tử...)",
               required: true}
            - {id: subject_name, field: TenDuongSu, label: Họ tên người trong sổ, required: true}
            - {id: subject_birth_date, field: NgaySinhDuongSu, label: Ngày sinh người đó, required: true}
            - {id: registered_at, field: NoiDaDangKy, required: true}
            - {id: registered_date, field: NgayGiayCu, label: Ngày đăng ký}
            - {id: register_number, field: SoGiayCu, label: "Số, quyển số"}
            - {id: copy_count, field: SoBan, label: Số bản sao, required: true}
            - {id: relation, field: QuanHe, label: Quan hệ với người đó}
        "1.004837": # Đăng ký giám hộ
          applicant: [guardian]
          questions:
            - {id: ward_name, field: TenDuongSu, label: Họ tên người được giám hộ, required: true}
            - {id: ward_birth_date, field: NgaySinhDuongSu, label: Ngày sinh người được giám hộ, required: true}
            - {id: ward_id, field: SoDinhDanhDuongSu, label: Số định danh người được giám hộ}
            - {id: guardian_name, field: TenGiamHo, required: true}
            - {id: guardian_id, field: SoDinhDanhGiamHo, required: true}
            - {id: guardian_kind, field: LoaiGiamHo, label: Được cử hay đương nhiên, required: true}
            - {id: reason, field: LyDoDeNghi, label: Lý do giám hộ, required: true}
            - {id: relation, field: QuanHe, label: Quan hệ của hai người}
        "1.001022": # Nhận cha mẹ con
          applicant: [parent]
          questions:
            - {id: child_name, field: TenTre, label: Họ tên con, required: true}
            - {id: child_birth_date, field: NgaySinhTre, label: Ngày sinh của con, required: true}
            - {id: child_id, field: SoDinhDanhTre, label: Số định danh của con}
            - {id: parent_name, field: TenChaMe, required: true}
            - {id: parent_id, field: SoDinhDanhChaMe, required: true}
            - {id: relation, field: QuanHe, label: "Nhận cha, nhận mẹ hay nhận con", required: true}
            - {id: proof, field: ChungCu, required: true}
            - {id: witnesses, field: NguoiLamChung}
        "1.012812": # Hòa giải đất đai
          questions:
            - {id: other_party, field: TenBenKia, required: true}
            - {id: other_party_address, field: DiaChiBenKia, required: true}
            - {id: plot_address, field: DiaChiNhaDat, label: Địa chỉ thửa đất, required: true}
            - {id: map_sheet, field: SoToBanDo}
            - {id: plot_number, field: SoThua}
            - {id: area_m2, field: DienTich, label: Diện tích tranh chấp (m2)}
            - {id: dispute, field: TranhChap, label: Tranh chấp về việc gì, required: true}
            - {id: land_origin, field: NguonGocDat}
        "1.012784": # Tách, hợp thửa
          questions:
            - {id: cert_number, field: SoSoDo, required: true}
            - {id: map_sheet, field: SoToBanDo, required: true}
            - {id: plot_number, field: SoThua, required: true}
            - {id: plot_address, field: DiaChiNhaDat, label: Địa chỉ thửa đất, required: true}
            - {id: area_m2, field: DienTich, label: Diện tích hiện có (m2), required: true}
            - {id: wanted, field: NoiDungDeNghi, label: Tách hay hợp, required: true}
            - {id: new_plot_count, field: SoThuaMoi, required: true}
            - {id: owner_changes, field: DoiChu, required: true}
        "1.012783": # Cấp đổi sổ đỏ
          questions:
            - {id: cert_number, field: SoSoDo, required: true}
            - {id: map_sheet, field: SoToBanDo, required: true}
            - {id: plot_number, field: SoThua, required: true}
            - {id: plot_address, field: DiaChiNhaDat, label: Địa chỉ thửa đất, required: true}
            - {id: reason, field: LyDoDeNghi, label: Lý do cấp đổi, required: true}
            - {id: remeasure, field: DoLai, required: true}
            - {id: mortgage, field: TheChap, required: true}
        "1.013992": # Chuyển mục đích đất
          questions:
            - {id: cert_number, field: SoSoDo, required: true}
            - {id: map_sheet, field: SoToBanDo, required: true}
            - {id: plot_number, field: SoThua, required: true}
            - {id: plot_address, field: DiaChiNhaDat, label: Địa chỉ thửa đất, required: true}
            - {id: current_use, field: DatDangDung, label: Đang dùng vào việc gì, required: true}
            - {id: new_use, field: DatSeDung, label: Muốn chuyển sang việc gì, required: true}
            - {id: area_m2, field: DienTich, label: Diện tích chuyển (m2), required: true}
        "1.001776": # Trợ cấp xã hội
          applicant: [self, guardian]
          questions:
            - {id: group, field: DienHuong, required: true}
            - {id: beneficiary_name, field: TenDuongSu, label: Họ tên người hưởng, required: true}
            - {id: beneficiary_id, field: SoDinhDanhDuongSu, label: Số định danh người hưởng, required: true}
            - {id: beneficiary_birth_date, field: NgaySinhDuongSu, label: Ngày sinh người hưởng, required: true}
            - {id: guardian_name, field: TenGiamHo}
            - {id: guardian_relation, field: QuanHe, label: Quan hệ với người hưởng}
            - {id: current_benefits, field: CheDoDangHuong}
            - {id: disability_level, field: KhuyetTat, label: Mức độ khuyết tật}
            - {id: pay_method, field: CachNhanTien, label: Nhận tiền bằng cách nào, required: true}
            - {id: bank_account, field: TaiKhoan, label: Số tài khoản}
        "1.013314": # Xác nhận chỗ ở
          questions:
            - {id: home_address, field: DiaChiNhaDat, label: Địa chỉ chỗ ở, required: true}
            - {id: floor_area_m2, field: DienTich, label: Diện tích sàn (m2), required: true}
            - {id: people_count, field: SoNguoiO, required: true}
            - {id: tenure, field: HinhThucO, required: true}
            - {id: owner_name, field: TenChuNha, required: true}
            - {id: dispute, field: TranhChap, label: "Nhà, đất có tranh chấp không", required: true}
            - {id: purpose, field: MucDich, label: Để đăng ký thường trú hay tạm trú, required: true}
        "1.012753": # Cấp sổ lần đầu cho tổ chức
          questions:
            - {id: map_sheet, field: SoToBanDo}
            - {id: plot_number, field: SoThua}
            - {id: plot_address, field: DiaChiNhaDat, label: Địa chỉ thửa đất, required: true}
            - {id: area_m2, field: DienTich, required: true}
            - {id: land_use, field: DatDangDung, label: Đang dùng vào việc gì, required: true}
            - {id: land_origin, field: NguonGocDat, required: true}
            - {id: used_since, field: DungDatTu, label: Dùng từ khi nào, required: true}
            - {id: assets, field: TaiSanTrenDat}
        "1.013978": # Cấp sổ lần đầu cho hộ gia đình, cá nhân
          questions:
            - {id: map_sheet, field: SoToBanDo}
            - {id: plot_number, field: SoThua}
            - {id: plot_address, field: DiaChiNhaDat, label: Địa chỉ thửa đất, required: true}
            - {id: area_m2, field: DienTich, required: true}
            - {id: land_use, field: DatDangDung, label: Đang dùng vào việc gì, required: true}
            - {id: land_origin, field: NguonGocDat, required: true}
            - {id: used_since, field: DungDatTu, label: Dùng từ khi nào, required: true}
            - {id: assets, field: TaiSanTrenDat}
        "1.116909": # Trợ cấp xã hội
          applicant: [self]
          questions:
            - {id: group, field: DienHuong, required: true}
            - {id: beneficiary_name, field: TenDuongSu, label: Họ tên người hưởng, required: true}
            - {id: beneficiary_id, field: SoDinhDanhDuongSu, label: Số định danh người hưởng, required: true}
            - {id: beneficiary_birth_date, field: NgaySinhDuongSu, label: Ngày sinh người hưởng, required: true}
            - {id: household_class, field: LoaiHo}
            - {id: disability, field: KhuyetTat, label: "Mức độ, dạng tật, số giấy xác nhận khuyết tật"}
            - {id: children, field: ThanNhan, label: "Con đang nuôi: họ tên, số định danh, ngày sinh"}
            - {id: payee_name, field: NguoiNhanThay, label: Người nhận thay}
            - {id: pay_method, field: CachNhanTien, label: "Nhận bằng tiền mặt, tài khoản hay ví điện tử",
               required: true}
            - {id: bank_account, field: TaiKhoan, label: "Số tài khoản, tên chủ tài khoản, ngân hàng"}
        "1.014027": # Hưu trí xã hội
          applicant: [self]
          questions:
            - {id: beneficiary_name, field: TenDuongSu, label: Họ tên người hưởng, required: true}
            - {id: beneficiary_id, field: SoDinhDanhDuongSu, label: Số định danh người hưởng, required: true}
            - {id: beneficiary_birth_date, field: NgaySinhDuongSu, label: Ngày sinh người hưởng, required: true}
            - {id: household_class, field: LoaiHo, label: Hộ nghèo hay cận nghèo (nếu dưới 75 tuổi)}
            - {id: current_benefits, field: CheDoDangHuong, label: "Lương hưu, trợ cấp đang hưởng"}
            - {id: payee_name, field: NguoiNhanThay, label: Người nhận thay}
            - {id: pay_method, field: CachNhanTien, label: "Nhận bằng tiền mặt, tài khoản hay ví điện tử",
               required: true}
            - {id: bank_account, field: TaiKhoan, label: "Số tài khoản, tên chủ tài khoản, ngân hàng"}
        "1.116910": # Mai táng, bảo trợ xã hội
          questions:
            - {id: deceased_name, field: TenNguoiMat, required: true}
            - {id: deceased_id, field: SoDinhDanhNguoiMat, required: true}
            - {id: deceased_birth_date, field: NgaySinhNguoiMat, required: true}
            - {id: death_date, field: NgayMat, required: true}
            - {id: death_place, field: NoiMat, required: true}
            - {id: death_cause, field: NguyenNhanMat, label: Nguyên nhân}
            - {id: death_notice, field: GiayBaoTu, label: "Số, nơi cấp, ngày cấp giấy báo tử"}
            - {id: relation, field: QuanHe, label: Quan hệ với người mất, required: true}
            - {id: pay_method, field: CachNhanTien, label: Nhận bằng tiền mặt hay tài khoản, required: true}
            - {id: bank_account, field: TaiKhoan, label: "Số tài khoản, tên chủ tài khoản, ngân hàng"}
        "1.014028": # Mai táng, hưu trí xã hội
          questions:
            - {id: deceased_name, field: TenNguoiMat, required: true}
            - {id: deceased_id, field: SoDinhDanhNguoiMat, required: true}
            - {id: deceased_birth_date, field: NgaySinhNguoiMat, required: true}
            - {id: death_date, field: NgayMat, required: true}
            - {id: death_place, field: NoiMat, required: true}
            - {id: death_cause, field: NguyenNhanMat, label: Nguyên nhân}
            - {id: death_notice, field: GiayBaoTu, label: "Số, nơi cấp, ngày cấp giấy báo tử"}
            - {id: relation, field: QuanHe, label: Quan hệ với người mất, required: true}
            - {id: pay_method, field: CachNhanTien, label: Nhận bằng tiền mặt hay tài khoản, required: true}
            - {id: bank_account, field: TaiKhoan, label: "Số tài khoản, tên chủ tài khoản, ngân hàng"}
        "1.001699": # Xác định khuyết tật
          applicant: [self, guardian]
          questions:
            - {id: person_name, field: TenDuongSu, label: Họ tên người khuyết tật, required: true}
            - {id: person_id, field: SoDinhDanhDuongSu, label: Số định danh, required: true}
            - {id: person_birth_date, field: NgaySinhDuongSu, label: Ngày sinh, required: true}
            - {id: guardian_name, field: TenGiamHo, label: Người đại diện}
            - {id: difficulty, field: KhuyetTat, label: "Khó khăn về vận động, nghe nói, nhìn, trí tuệ, thần kinh",
               required: true}
            - {id: school, field: TruongLop, label: Đang học ở trường nào}
            - {id: home_visit, field: DenNha, label: Có cần hội đồng đến nhà không}
        "1.001653": # Cấp lại giấy khuyết tật
          applicant: [self, guardian]
          questions:
            - {id: person_name, field: TenDuongSu, label: Họ tên người khuyết tật, required: true}
            - {id: person_id, field: SoDinhDanhDuongSu, label: Số định danh, required: true}
            - {id: person_birth_date, field: NgaySinhDuongSu, label: Ngày sinh, required: true}
            - {id: guardian_name, field: TenGiamHo, label: Người đại diện}
            - {id: reason, field: LyDoDeNghi, label: "Mất, hỏng hay sai thông tin", required: true}
            - {id: old_number, field: SoGiayCu, label: Số giấy cũ}
        "1.010824": # Người có công từ trần
          questions:
            - {id: deceased_name, field: TenNguoiMat, label: Họ tên người có công, required: true}
            - {id: merit_group, field: DienHuong, label: Thuộc diện người có công nào, required: true}
            - {id: death_date, field: NgayMat, required: true}
            - {id: death_notice, field: GiayBaoTu, label: "Số giấy báo tử, trích lục khai tử", required: true}
            - {id: relation, field: QuanHe, label: Quan hệ với người mất, required: true}
            - {id: benefit_kind, field: NoiDungDeNghi, label: Xin trợ cấp nào, required: true}
            - {id: relatives, field: ThanNhan, label: Thân nhân xin hưởng tuất}
        "1.010803": # Thờ cúng liệt sĩ
          questions:
            - {id: martyr_name, field: TenNguoiMat, label: Họ tên liệt sĩ, required: true}
            - {id: relation, field: QuanHe, label: Quan hệ với liệt sĩ, required: true}
            - {id: certificate_number, field: SoGiayCu, label: Số Bằng Tổ quốc ghi công}
            - {id: relatives, field: ThanNhan, label: "Thân nhân liệt sĩ: họ tên, quan hệ, nơi thường trú"}
        "2.002770": # Học sinh bán trú
          questions:
            - {id: pupil_name, field: TenTre, label: Họ tên học sinh, required: true}
            - {id: pupil_id, field: SoDinhDanhTre, label: Số định danh, required: true}
            - {id: ethnicity, field: DanTocTre, label: Dân tộc, required: true}
            - {id: school, field: TruongLop, required: true}
            - {id: distance_km, field: CachTruong, required: true}
            - {id: terrain, field: DiaHinh, label: "Phải qua sông, suối, đèo, vùng sạt lở"}
            - {id: household_class, field: LoaiHo, label: Có thuộc hộ nghèo không}
        "1.001622": # Ăn trưa mẫu giáo
          questions:
            - {id: child_name, field: TenTre, required: true}
            - {id: child_id, field: SoDinhDanhTre, label: Số định danh của trẻ hoặc cha mẹ, required: true}
            - {id: school, field: TruongLop, required: true}
            - {id: group, field: DienHuong, required: true}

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
      # A known system filled in "today" here. Ours holds the dossier and says so, unless the portal's list may have
      # ended it without a day. An ending here always writes one.
      - id: marked-not-finished
        when: {field: TrangThaiHoSo, in: ["9", "10"]}
        then: {field: NgayKetThucXuLy, set: true}
        unless: [{field: MaTrenCong, set: true}, {field: NguoiTra, set: false}]
        severity: flag
        message: {vi: "Đã xong nhưng thiếu ngày kết thúc xử lý; hãy điền ngày thực tế", en: "Finished, but the finishing date is missing; ask for the true date and fill it in"}
      - id: returned-not-marked
        when: {field: NgayTra, set: true}
        then: {field: TrangThaiHoSo, in: ["3", "7", "8", "10"]}
        severity: flag
        message: {vi: "Có ngày trả kết quả nhưng trạng thái chưa trả; hãy xem lại trạng thái", en: "Has a date of handing over but its status says otherwise; look at the status"}
      # The portal's list has no day of handing over and no reasons. A hand-over here names who made it.
      - id: marked-not-returned
        when: {field: TrangThaiHoSo, in: ["10"]}
        then: {field: NgayTra, set: true}
        unless: [{field: MaTrenCong, set: true}, {field: NguoiTra, set: false}]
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
        unless: [{field: MaTrenCong, set: true}]
        severity: flag
        message: {vi: "Chưa nêu lý do không tiếp nhận, yêu cầu bổ sung hoặc dừng xử lý; hãy ghi lý do", en: "No reason is given for not accepting, asking for papers or stopping; write it"}
      # Answers, and the applicant's birth.
      - id: identity-number
        each: [SoDinhDanhTre, SoDinhDanhMe, SoDinhDanhCha, SoDinhDanhChaMe, SoDinhDanhVoChong,
          SoDinhDanhNguoiMat, SoDinhDanhDuongSu, SoDinhDanhGiamHo]
        matches: '([ .]?[0-9]){12}|[A-Za-z][0-9]{7,8}'
        severity: flag
        advisory: true
        message:
          vi: "phải có đủ 12 chữ số; nếu không có, hãy ghi “không có”"
          en: "should have 12 digits; if there is none, write “không có”"
      - id: measure
        each: [DienTich, CachTruong]
        matches: '[0-9]+([.,][0-9]+)* ?(m2|m²|km)?'
        severity: flag
        advisory: true
        message:
          vi: "cần một con số, ví dụ 120,5"
          en: "should be a number, such as 120,5"
      - id: count
        each: [SoTrang, SoBan, SoThuaMoi, SoNguoiO]
        matches: '[1-9][0-9]{0,3}'
        severity: flag
        advisory: true
        message:
          vi: "cần một số từ 1 đến 9999"
          en: "should be from 1 to 9999"
      - id: year-of-birth
        each: [NamSinh, NamSinhTre, NamSinhVoChong, NamSinhNguoiMat, NamSinhDuongSu]
        matches: '(18|19|20)[0-9]{2}'
        severity: flag
        advisory: true
        message:
          vi: "cần một năm có bốn chữ số, ví dụ 1950"
          en: "should be a year of four digits, such as 1950"
      - id: date-to-come
        each: [NgaySinh, NgaySinhTre, NgaySinhVoChong, NgaySinhNguoiMat, NgaySinhDuongSu, NgayMat, NgayGiayCu]
        not_after: NgayTiepNhan
        severity: flag
        advisory: true
        message:
          vi: "sau ngày tiếp nhận; hãy xem lại"
          en: "is after the day of receipt; look at it again"
      - id: died-before-born
        order: [NgaySinhNguoiMat, NgayMat]
        severity: flag
        advisory: true
        message:
          vi: "Ngày mất trước ngày sinh; hãy xem lại hai ngày"
          en: "Died before being born; look at both dates"
      # Luật Hôn nhân và gia đình 2014, article 8 (V): a woman has completed 18 years, and a man 20.
      - id: partner-under-18
        order: [NgaySinhVoChong, NgayTiepNhan]
        years: 18
        severity: flag
        advisory: true
        message:
          vi: "Người kết hôn cùng chưa đủ 18 tuổi; hãy xem lại ngày sinh"
          en: "The partner is under 18; look at the date of birth"
      - id: applicant-under-18
        when: {field: MaTTHC, in: ["1.000894"]}
        order: [NgaySinh, NgayTiepNhan]
        years: 18
        severity: flag
        advisory: true
        message:
          vi: "Người nộp chưa đủ 18 tuổi để kết hôn; hãy xem lại ngày sinh"
          en: "The applicant is under 18; look at the date of birth"
      - id: partner-groom-under-20
        when: {field: GioiTinhVoChong, in: [nam]}
        order: [NgaySinhVoChong, NgayTiepNhan]
        years: 20
        severity: flag
        advisory: true
        message:
          vi: "Bên nam chưa đủ 20 tuổi; hãy xem lại ngày sinh"
          en: "The groom is under 20; look at the date of birth"
      - id: applicant-groom-under-20
        when: {field: GioiTinhVoChong, in: [nu]}
        order: [NgaySinh, NgayTiepNhan]
        years: 20
        severity: flag
        advisory: true
        message:
          vi: "Bên nam chưa đủ 20 tuổi; hãy xem lại ngày sinh của người nộp"
          en: "The groom is under 20; look at the applicant's date of birth"
      - id: paid-without-fee
        when: {field: NgayThuPhi, set: true}
        then: {field: Phi, set: true}
        severity: flag
        advisory: true
        message:
          vi: "Đã thu phí nhưng chưa ghi số tiền; hãy điền số tiền"
          en: "A fee was paid, but its amount is missing; fill it in"

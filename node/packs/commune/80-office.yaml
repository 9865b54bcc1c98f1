# What an office is set up with. Only who manages the office writes it.

code_lists:
  VaiTro:
    label: {vi: Vai trò, en: Roles}
    fill: roles

  ThuTrongTuan:
    label: {vi: Thứ trong tuần, en: Days of the week}
    source: ISO 8601 đánh số từ thứ Hai
    confidence: S
    items:
      - {code: "1", label: {vi: Thứ Hai, en: Monday}}
      - {code: "2", label: {vi: Thứ Ba, en: Tuesday}}
      - {code: "3", label: {vi: Thứ Tư, en: Wednesday}}
      - {code: "4", label: {vi: Thứ Năm, en: Thursday}}
      - {code: "5", label: {vi: Thứ Sáu, en: Friday}}
      - {code: "6", label: {vi: Thứ Bảy, en: Saturday}}
      - {code: "7", label: {vi: Chủ nhật, en: Sunday}}

  DonViThoiHan:
    label: {vi: Đơn vị thời hạn, en: Units of a term}
    source: Đơn vị mà các thủ tục trên Cổng dịch vụ công dùng
    confidence: S
    items:
      - {code: same_day, label: {vi: Trong ngày, en: The same day}}
      - {code: hours, label: {vi: Giờ làm việc, en: Office hours}}
      - {code: working_days, label: {vi: Ngày làm việc, en: Working days}}
      - {code: days, label: {vi: Ngày, en: Days}}
      - {code: months, label: {vi: Tháng, en: Months}}
      - {code: clock_hours, label: {vi: "Giờ đồng hồ, kể cả ngày nghỉ", en: Clock hours including days off}}
      - code: clock_hours_less_days_off
        label: {vi: "Giờ đồng hồ, không kể ngày nghỉ", en: Clock hours excluding days off}

  MauPhieu:
    label: {vi: Mẫu phiếu, en: Slips}
    source: Tên sáu mẫu theo mô tả công khai về Thông tư 13/2026/TT-BTP; chưa đọc được phụ lục gốc
    confidence: S
    items:
      - {code: receipt, label: {vi: Giấy tiếp nhận hồ sơ và hẹn trả kết quả, en: Receipt with the date of the result}}
      - {code: missing, label: {vi: "Phiếu yêu cầu bổ sung, hoàn thiện hồ sơ", en: Request for missing papers}}
      - {code: refusal, label: {vi: Phiếu từ chối tiếp nhận giải quyết hồ sơ, en: Refusal}}
      - {code: apology, label: {vi: Văn bản xin lỗi và đề nghị gia hạn thời gian giải quyết, en: Apology and new date}}
      - {code: stop-request, label: {vi: Văn bản yêu cầu dừng giải quyết hồ sơ, en: Request to stop}}
      - {code: stopped, label: {vi: Thông báo dừng giải quyết hồ sơ, en: Notice that work has stopped}}

collections:
  - id: office
    label: {vi: Cơ quan, en: Office}
    place: settings
    single: true
    title: TenCoQuan
    columns: [TenCoQuan, DiaChi, DienThoai, Email]
    sort: {field: TenCoQuan}
    fields:
      - {id: 1, name: TenCoQuan, label: {vi: Tên cơ quan trên giấy tờ, en: Name on paper}, type: text, max: 200, required: true, sortable: true,
         hint: {vi: "Như in trên phiếu và báo cáo", en: "As printed on slips and reports"}}
      - {id: 2, name: DiaChi, label: {vi: Địa chỉ, en: Address}, type: text, max: 300}
      - {id: 3, name: DienThoai, label: {vi: Điện thoại, en: Telephone}, type: text, max: 40,
         hint: {vi: "Nếu để trống, phiếu và trang tra cứu không có số nào để người dân gọi",
           en: "If it is empty, slips and the look-up page give citizens no number to call"}}
      - {id: 4, name: Email, label: {vi: Thư điện tử, en: E-mail}, type: text, max: 120}
      - {id: 5, name: NguoiKy, label: {vi: Người ký, en: Who signs}, type: text, max: 100, person: true}
      - {id: 6, name: ChucVuNguoiKy, label: {vi: Chức vụ người ký, en: Their position}, type: text, max: 100}
      - {id: 7, name: KyHieu, label: {vi: Chữ đầu của mã hồ sơ, en: Letters of the numbers}, type: text, max: 6,
         needs: dossiers,
         hint: {vi: "Ví dụ BL cho xã Bảo Lâm; để trống thì lấy chữ đầu của tên xã", en: "Such as BL; left empty, the initials of the commune"}}
      - {id: 8, name: CoQuanCapTren, label: {vi: Cơ quan chủ quản, en: Parent authority}, type: text, max: 200}
      - {id: 9, name: DiaDanh, label: {vi: Địa danh trước ngày tháng, en: Place beside the date}, type: text, max: 100}
    sections:
      - label: {vi: Tên và liên hệ, en: Name and contact}
        fields: [TenCoQuan, CoQuanCapTren, DiaDanh, DiaChi, DienThoai, Email, NguoiKy, ChucVuNguoiKy, KyHieu]

  # Names of officers, not of citizens. An officer who leaves stays here, with a date:
  # what they have saved names them.
  - id: officers
    label: {vi: Cán bộ, en: Officers}
    place: settings
    kept_by: officers
    title: HoTen
    code: TenDangNhap
    columns: [HoTen, VaiTro, LinhVuc, NgayThoi]
    sort: {field: HoTen}
    fields:
      - {id: 1, name: TenDangNhap, label: {vi: Tên đăng nhập, en: Sign-in name}, type: text, max: 32, required: true, sortable: true}
      - {id: 2, name: HoTen, label: {vi: Họ tên, en: Name}, type: text, max: 64, required: true, person: true, sortable: true, search: true}
      - {id: 3, name: VaiTro, label: {vi: Vai trò, en: Roles}, type: list, list: VaiTro, kind: set}
      - {id: 4, name: LinhVuc, label: {vi: Lĩnh vực phụ trách, en: Fields of work}, type: list, list: LinhVuc, kind: set}
      - {id: 5, name: NguoiThay, label: {vi: Người làm thay, en: Stand-in}, type: text, max: 32,
         hint: {vi: "Tên đăng nhập của người làm thay khi vắng", en: "Sign-in name of who stands in for them"}}
      - {id: 6, name: NgayThoi, label: {vi: Thôi làm việc từ ngày, en: Left on}, type: date, filter: true, sortable: true}
      - {id: 7, name: CapMa, label: {vi: Lần cuối được cấp mã đăng nhập, en: Last given a sign-in code}, type: datetime}
      - {id: 20, name: VaiTroTinh, label: {vi: Vai trò ở tỉnh, en: Roles at the province}, type: list, kind: set, kept_by: officers}
      - {id: 30, name: KhongDuoc, label: {vi: Các quyền không có, en: Rights withheld}, type: list, kind: set}
      - {id: 31, name: ChiLinhVuc, label: {vi: Chỉ xem lĩnh vực của mình, en: Sees only her fields}, type: bool}
      - {id: 32, name: XemHoDan, label: {vi: Được xem hộ dân, en: Sees households}, type: bool}
      - {id: 40, name: ChucVu, label: {vi: Chức vụ, en: Post}, type: text, max: 200}
      - {id: 50, name: CungNguoi, label: {vi: Cùng một người với, en: Same person as}, type: text, kept_by: officers}
      - {id: 51, name: TenCu, label: {vi: Tên đăng nhập cũ, en: Former sign-in names}, type: list, kind: set,
         kept_by: officers}
      - {id: 52, name: DaTach, label: {vi: Đã tách, en: Separated}, type: bool, policy: max, kept_by: officers}
      - {id: 53, name: LanSua, label: {vi: Dấu của lần sửa, en: Note on the change}, type: text, max: 8000,
         kept_by: officers}
    sections:
      - label: {vi: Cán bộ, en: Officer}
        fields: [TenDangNhap, HoTen, ChucVu, VaiTro, KhongDuoc, XemHoDan, ChiLinhVuc, LinhVuc, NguoiThay, NgayThoi, CapMa]

  # The people whom the province proposes as officers (package staff). A proposal is no account.
  - id: officer_proposals
    label: {vi: Cán bộ do tỉnh đề xuất, en: Officers that the province proposes}
    place: settings
    kept_by: stafflist
    from: province
    title: HoTen
    columns: [HoTen, ChucVu]
    sort: {field: HoTen}
    fields:
      - {id: 1, name: HoTen, label: {vi: Họ tên, en: Name}, type: text, max: 64, required: true, person: true, sortable: true}
      - {id: 2, name: ChucVu, label: {vi: Chức vụ, en: Post}, type: text, max: 200}
      - {id: 3, name: VaiTro, label: {vi: Vai trò, en: Roles}, type: list}
      - {id: 4, name: DaRut, label: {vi: Đã rút, en: Withdrawn}, type: bool}
      - {id: 5, name: DaXem, label: {vi: Xã đã xem, en: Reviewed by the office}, type: bool, from: office}
    sections:
      - label: {vi: Cán bộ, en: Officer}
        fields: [HoTen, ChucVu, VaiTro, DaRut, DaXem]

  - id: office_hours
    label: {vi: Giờ làm việc, en: Office hours}
    place: settings
    title: SangTu
    same: [{fields: [Thu, TuNgay]}]
    columns: [TuNgay, Thu, SangTu, SangDen, ChieuTu, ChieuDen]
    sort: {field: TuNgay, desc: true}
    # Hours differ by province, season and office: the office sets its own.
    confidence: "?"
    defaults:
      - {Thu: ["1", "2", "3", "4", "5"], SangTu: "07:30", SangDen: "11:30", ChieuTu: "13:30", ChieuDen: "17:00"}
    fields:
      - {id: 1, name: TuNgay, label: {vi: Áp dụng từ ngày, en: From}, type: date, required: true, filter: true, sortable: true}
      - {id: 2, name: Thu, label: {vi: Các ngày trong tuần, en: Weekdays}, type: list, list: ThuTrongTuan, required: true, kind: set,
         hint: {vi: "Thứ không chọn vẫn giữ giờ cũ. Ngày đóng cửa: chọn thứ, để trống giờ", en: "A weekday that isn't chosen keeps its hours. To close one, choose it and leave the times empty"}}
      - {id: 3, name: SangTu, label: {vi: Sáng từ, en: Morning from}, type: text, form: time, max: 5}
      - {id: 4, name: SangDen, label: {vi: Sáng đến, en: Morning to}, type: text, form: time, max: 5}
      - {id: 5, name: ChieuTu, label: {vi: Chiều từ, en: Afternoon from}, type: text, form: time, max: 5}
      - {id: 6, name: ChieuDen, label: {vi: Chiều đến, en: Afternoon to}, type: text, form: time, max: 5}
    checks:
      - id: morning
        order: [SangTu, SangDen]
        severity: refuse
        message: {vi: "Buổi sáng hết trước khi bắt đầu; hãy xem lại hai giờ", en: "The morning ends before it begins; look at both hours"}
      - id: noon
        order: [SangDen, ChieuTu]
        severity: refuse
        message: {vi: "Buổi chiều bắt đầu trước khi hết buổi sáng; giờ chiều viết như 13:30", en: "The afternoon begins before the morning ends; write its hours as 13:30"}
      - id: afternoon
        order: [ChieuTu, ChieuDen]
        severity: refuse
        message: {vi: "Buổi chiều hết trước khi bắt đầu; giờ chiều viết như 17:00", en: "The afternoon ends before it begins; write its hours as 17:00"}
    sections:
      - label: {vi: Giờ làm việc, en: Office hours}
        fields: [TuNgay, Thu, SangTu, SangDen, ChieuTu, ChieuDen]

  - id: office_days
    label: {vi: Ngày nghỉ và làm bù, en: Days off and days worked}
    place: settings
    title: Ten
    same: [{fields: [Ngay]}]
    columns: [Ngay, Ten, LamViec, CanCu]
    sort: {field: Ngay, desc: true}
    fields:
      - {id: 1, name: Ngay, label: {vi: Ngày, en: Day}, type: date, required: true, filter: true, sortable: true}
      - {id: 2, name: LamViec, label: {vi: Làm việc, en: Worked}, type: bool, filter: true, sortable: true,
         hint: {vi: "Ngày nghỉ thì để trống; ngày làm bù thì chọn có", en: "Leave empty for a day off; yes for a day worked"}}
      - {id: 3, name: Ten, label: {vi: Tên gọi, en: Name}, type: text, max: 200, required: true, sortable: true, search: true}
      - {id: 4, name: CanCu, label: {vi: Căn cứ, en: Basis}, type: text, max: 300,
         hint: {vi: "Số, ngày và cơ quan ban hành", en: "Its number, date and issuer"}}
    sections:
      - label: {vi: Ngày nghỉ và làm bù, en: Days off and days worked}
        fields: [Ngay, Ten, LamViec, CanCu]

  # What the office says of a procedure takes the place of what the program ships.
  - id: own_procedures
    label: {vi: Thủ tục của xã, en: The office's procedures}
    place: settings
    title: Ten
    same: [{fields: [Ma, TuNgay]}]
    code: Ma
    columns: [Ma, Ten, LinhVuc, Ngung]
    sort: {field: Ten}
    fields:
      - {id: 1, name: Ma, label: {vi: Mã thủ tục, en: Code}, type: text, max: 64, required: true, sortable: true, search: true,
         hint: {vi: "Nhập mã đã có để sửa thủ tục đó, hoặc mã mới để thêm thủ tục", en: "A known code changes that procedure, a new one adds one"}}
      - {id: 2, name: Ten, label: {vi: Tên, en: Name}, type: text, max: 300, required: true, sortable: true, search: true}
      - {id: 3, name: LinhVuc, label: {vi: Lĩnh vực, en: Field}, type: text, max: 100, sortable: true}
      - {id: 4, name: DonVi, label: {vi: Thời hạn tính theo, en: Term in}, type: code, list: DonViThoiHan,
         hint: {vi: Máy chưa cập nhật không tính được giờ đồng hồ, en: Only updated machines can count clock hours}}
      - {id: 5, name: ThoiHan, label: {vi: Số ngày hoặc giờ, en: How many}, type: integer}
      - {id: 6, name: GioChot, label: {vi: Nhận sau giờ này thì tính từ hôm sau, en: What comes later counts from the next day}, type: text, form: time, max: 5}
      - {id: 7, name: Phi, label: {vi: "Phí, lệ phí", en: Fee}, type: text, max: 300}
      - {id: 8, name: GiayTo, label: {vi: Giấy tờ, en: Papers}, type: list, max: 300}
      - {id: 9, name: Ngung, label: {vi: Không nhận nữa, en: Not received any more}, type: bool, filter: true, sortable: true}
      - {id: 10, name: CanCu, label: {vi: Căn cứ, en: Basis}, type: text, max: 300,
         hint: {vi: "Số, ngày và cơ quan ban hành", en: "Its number, date and issuer"}}
      - {id: 11, name: TuNgay, label: {vi: Áp dụng từ ngày, en: From}, type: date,
         hint: {vi: "Cho hồ sơ tiếp nhận từ ngày này; để trống: mọi hồ sơ", en: "For what is received from this day on; empty: for all"}}
      - {id: 12, name: ThayCho, label: {vi: Thay cho mã cũ, en: Replaces the code}, type: text, max: 64,
         hint: {vi: "Giữ các câu hỏi của thủ tục cũ; ô nào để trống thì theo thủ tục cũ. Cần cập nhật mọi máy.",
                en: "Its questions carry over, as does whatever is left empty here. All machines must be updated."}}
    sections:
      - label: {vi: Thủ tục, en: Procedure}
        fields: [Ma, Ten, ThayCho, LinhVuc, DonVi, ThoiHan, GioChot, Phi, GiayTo, Ngung, CanCu, TuNgay]

  # Which digit the numbers begin with that a machine gives to dossiers. It holds for the
  # machine as it was then: a copy of it, or one that was restored, has none.
  - id: desks
    label: {vi: Máy tiếp nhận, en: Machines that receive citizens}
    place: settings
    kept_by: desks
    title: May
    columns: [May, So]
    sort: {field: So}
    fields:
      - {id: 1, name: May, label: {vi: Máy, en: Machine}, type: text, max: 32, required: true}
      - {id: 2, name: So, label: {vi: Chữ số, en: Digit}, type: integer, sortable: true}
      - {id: 3, name: LanGhi, label: {vi: Lần ghi, en: Incarnation}, type: text, max: 32}
    sections:
      - label: {vi: Máy tiếp nhận, en: Machine}
        fields: [May, So, LanGhi]

  # The PCs that are marked as not in use. Package lastseen explains the number.
  - id: spare_machines
    label: {vi: Máy không dùng, en: Machines not in use}
    place: settings
    kept_by: attendance
    title: May
    columns: [May, SoLanLuu]
    sort: {field: May}
    fields:
      - {id: 1, name: May, label: {vi: Máy, en: Machine}, type: text, max: 32, required: true, sortable: true}
      - {id: 2, name: SoLanLuu, label: {vi: Số lần đã lưu, en: Saves so far}, type: integer, policy: min}
    sections:
      - label: {vi: Máy không dùng, en: Machine not in use}
        fields: [May, SoLanLuu]

  # A form of the office's own takes the place of the one that the program ships. Package
  # slips explains what may stand in it.
  - id: slip_forms
    label: {vi: Mẫu phiếu của xã, en: The office's slips}
    place: settings
    title: Phieu
    same: [{fields: [Phieu, TuNgay]}]
    columns: [Phieu, TuNgay]
    sort: {field: TuNgay, desc: true}
    fields:
      - {id: 1, name: Phieu, label: {vi: Phiếu, en: Slip}, type: code, list: MauPhieu, required: true, filter: true, sortable: true}
      - {id: 2, name: TuNgay, label: {vi: Cho hồ sơ tiếp nhận từ ngày, en: For what is received from}, type: date, required: true, sortable: true}
      - {id: 3, name: NoiDung, label: {vi: Nội dung, en: Text}, type: multiline, max: 8000, required: true,
         hint: {vi: "HTML và các chỗ điền như {{.V.name}}; tiêu ngữ, tên phiếu và mã hồ sơ đã có sẵn", en: "HTML with places to fill in, as {{.V.name}}; heading, title and number are there already"}}
    sections:
      - label: {vi: Mẫu phiếu, en: Slip}
        fields: [Phieu, TuNgay, NoiDung]

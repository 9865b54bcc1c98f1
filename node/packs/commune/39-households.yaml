# The office's dated copy of who lives in the commune, and of who is paid a pension or an allowance. It is never the
# master register. Package node/office/people/households reads and writes it. See docs/officer/households.md.
#
# Records keep the code of their hamlet for good, so a merger of hamlets rewrites none of them.

code_lists:
  TinhTrangCuTru:
    label: {vi: Tình trạng cư trú, en: Presence}
    source: Các mã là của chương trình
    confidence: S
    also: {present: [Thường trú, Còn sống], left: [Chuyển đi], died: [Chết, Đã chết, Mất]}
    items:
      - {code: present, label: {vi: Đang ở xã, en: Lives here}}
      - {code: left, label: {vi: Đã chuyển đi, en: Has left}}
      - {code: died, label: {vi: Đã mất, en: Has died}}
      - {code: unlisted, label: {vi: Không còn trong danh sách, en: No longer listed}}

  QuanHeChuHo:
    label: {vi: Quan hệ với chủ hộ, en: Relations to the head}
    confidence: "?"
    open: true
    items:
      - {code: Chủ hộ, label: {vi: Chủ hộ, en: Head}}
      - {code: Vợ, label: {vi: Vợ, en: Wife}}
      - {code: Chồng, label: {vi: Chồng, en: Husband}}
      - {code: Con, label: {vi: Con, en: Child}}
      - {code: Con dâu, label: {vi: Con dâu, en: Daughter-in-law}}
      - {code: Con rể, label: {vi: Con rể, en: Son-in-law}}
      - {code: Bố, label: {vi: Bố, en: Father}}
      - {code: Mẹ, label: {vi: Mẹ, en: Mother}}
      - {code: Cháu, label: {vi: Cháu, en: Grandchild}}
      - {code: Khác, label: {vi: Khác, en: Other}}

  PhanLoaiHo:
    label: {vi: Phân loại hộ, en: Poverty classes}
    source: Quyết định 24/2021/QĐ-TTg, hết hiệu lực từ 03/02/2027, qua nguồn thứ cấp; các mã là của chương trình
    confidence: S
    also: {poor: [Nghèo, N, HN], near_poor: [Cận nghèo, CN, HCN], not_poor: [Thoát nghèo, Thoát cận nghèo]}
    items:
      - {code: poor, label: {vi: Hộ nghèo, en: Poor}}
      - {code: near_poor, label: {vi: Hộ cận nghèo, en: Near-poor}}
      - {code: not_poor, label: {vi: Không nghèo, en: Not poor}}

  LoaiChiTra:
    label: {vi: Loại chi trả, en: Kinds of payment}
    source: Luật 41/2024/QH15, Điều 21 và 22, và nguồn thứ cấp; các mã là của chương trình
    confidence: S
    also: {social_pension: [Hưu trí xã hội, HTXH], social_allowance: [Bảo trợ xã hội, BTXH], pension: [Hưu trí]}
    items:
      - {code: social_pension, label: {vi: Trợ cấp hưu trí xã hội, en: Social pension}}
      - {code: social_allowance, label: {vi: Trợ cấp xã hội hằng tháng, en: Social allowance}}
      - {code: pension, label: {vi: Lương hưu, en: Pension}}
      - {code: insurance, label: {vi: Trợ cấp bảo hiểm xã hội hằng tháng, en: Monthly insurance benefit}}
      - {code: merit, label: {vi: Trợ cấp người có công, en: Allowance for merit}}
      - {code: other, label: {vi: Khác, en: Other}}

  LoaiDanhSach:
    label: {vi: Loại danh sách, en: Kinds of list}
    source: Các mã là của chương trình
    confidence: S
    items:
      - {code: residents, label: {vi: Hộ và nhân khẩu, en: Households and residents}}
      - {code: poverty, label: {vi: "Hộ nghèo, cận nghèo", en: Poor and near-poor households}}
      - {code: payments, label: {vi: Chi trả, en: Payments}}

collections:
  - id: households
    label: {vi: Danh sách hộ, en: List of households}
    confidential: true
    title: ChuHo
    columns: [ChuHo, Thon, MaHo, DiaChi]
    sort: {field: ChuHo}
    work: {hamlet: Thon}
    privacy:
      people: [{name: ChuHo, address: DiaChi}]
      personal: [GhiChu]
      not_personal: [MaHo, BanSao]
      disclosed: [MaHo, Thon]
      reusable: true
    fields:
      - {id: 1, name: ChuHo, label: {vi: Chủ hộ, en: Head}, type: text, person: true, required: true, sortable: true,
         search: true}
      - {id: 2, name: MaHo, label: {vi: Mã hộ, en: Household number}, type: text, max: 64, search: true,
         hint: {vi: "Như trong danh sách gốc, nếu có", en: "As in the original list, if it has one"}}
      - {id: 3, name: Thon, label: {vi: "Thôn, tổ dân phố", en: Hamlet}, type: code, list: Thon, filter: true}
      - {id: 4, name: DiaChi, label: {vi: Địa chỉ, en: Address}, type: text, max: 300}
      - {id: 5, name: GhiChu, label: {vi: Ghi chú, en: Note}, type: text, max: 500}
      - {id: 20, name: BanSao, label: {vi: Theo danh sách, en: From the list}, type: text, max: 64, kept_by: households}
    sections:
      - label: {vi: Hộ gia đình, en: Household}
        fields: [ChuHo, Thon, DiaChi, MaHo, GhiChu]

  - id: residents
    label: {vi: Nhân khẩu, en: Residents}
    confidential: true
    title: HoTen
    columns: [HoTen, NgaySinh, GioiTinh, QuanHe, Thon, TinhTrang]
    sort: {field: HoTen}
    work: {hamlet: Thon}
    privacy:
      people: [{name: HoTen, number: SoDinhDanh, born: NgaySinh, phone: SoDienThoai}]
      personal: [GioiTinh, DanToc, QuanHe, Ho, HoSo, GhiChu, QuyetDinh, LyDoQuyetDinh, CanCuQuyetDinh]
      not_personal: [BanSao, NguoiQuyetDinh]
      disclosed: [GioiTinh, DanToc, QuanHe, Thon, TinhTrang, TuNgay, QuyetDinh, LyDoQuyetDinh, NgayQuyetDinh]
    fields:
      - {id: 1, name: HoTen, label: {vi: Họ và tên, en: Name}, type: text, person: true, required: true,
         sortable: true, search: true, policy: review}
      - {id: 2, name: NgaySinh, label: {vi: Ngày sinh, en: Date of birth}, type: date, year: NamSinh, policy: review}
      - {id: 3, name: NamSinh, label: {vi: Năm sinh, en: Year of birth}, type: integer, policy: review,
         hint: {vi: Khi chỉ biết năm, en: If only the year is known}}
      - {id: 4, name: GioiTinh, label: {vi: Giới tính, en: Sex}, type: code, list: GioiTinh, filter: true}
      - {id: 5, name: SoDinhDanh, label: {vi: Số định danh, en: Identity number}, type: text, max: 32, search: true,
         policy: review, also: [CCCD, Số CCCD, Số căn cước]}
      - {id: 6, name: Ho, label: {vi: Thuộc hộ, en: Household}, type: text, max: 64, filter: true,
         link: {to: households, label: {vi: Thêm nhân khẩu, en: Add a member},
           asks: [HoTen, QuanHe, NgaySinh, GioiTinh, SoDinhDanh], copies: {Thon: Thon}}}
      - {id: 7, name: QuanHe, label: {vi: Quan hệ với chủ hộ, en: Relation to the head}, type: code, list: QuanHeChuHo}
      - {id: 8, name: Thon, label: {vi: "Thôn, tổ dân phố", en: Hamlet}, type: code, list: Thon, filter: true}
      - {id: 9, name: DanToc, label: {vi: Dân tộc, en: Ethnicity}, type: code, list: DanToc}
      - {id: 10, name: SoDienThoai, label: {vi: Số điện thoại, en: Telephone}, type: text, max: 32, search: true}
      - {id: 11, name: TinhTrang, label: {vi: Tình trạng, en: Presence}, type: code, list: TinhTrangCuTru,
         filter: true, policy: review, hint: {vi: Để trống là đang ở xã, en: Empty means that she lives here}}
      - {id: 12, name: TuNgay, label: {vi: Ngày mất hoặc chuyển đi, en: Day of death or leaving}, type: date}
      - {id: 13, name: GhiChu, label: {vi: Ghi chú, en: Note}, type: text, max: 500}
      - {id: 20, name: BanSao, label: {vi: Theo danh sách, en: From the list}, type: text, max: 64, kept_by: households}
      - {id: 21, name: HoSo, label: {vi: Theo hồ sơ, en: From the dossier}, type: text, max: 64, filter: true,
         kept_by: households}
      # What an officer has decided about her social pension.
      - {id: 30, name: QuyetDinh, label: {vi: Cán bộ đã ghi, en: Decision}, type: code, list: QuyetDinhTroCap,
         policy: review, kept_by: benefits}
      - {id: 31, name: LyDoQuyetDinh, label: {vi: Lý do, en: Reason}, type: text, max: 300, kept_by: benefits}
      - {id: 32, name: NguoiQuyetDinh, label: {vi: Người ghi, en: Noted by}, type: text, kept_by: benefits}
      - {id: 33, name: NgayQuyetDinh, label: {vi: Ngày ghi, en: Noted on}, type: date, kept_by: benefits}
      - {id: 34, name: CanCuQuyetDinh, label: {vi: Tình hình lúc ghi, en: Circumstances then}, type: text,
         policy: review, kept_by: benefits}
    sections:
      - label: {vi: Nhân khẩu, en: Resident}
        fields: [HoTen, NgaySinh, NamSinh, GioiTinh, SoDinhDanh, QuanHe, Thon, DanToc, SoDienThoai]
      - label: {vi: Tình trạng, en: Presence}
        fields: [TinhTrang, TuNgay, GhiChu]
    checks:
      - id: year-of-birth
        each: [NamSinh]
        matches: '(18|19|20)[0-9]{2}'
        severity: refuse
        message: {vi: "cần một năm có bốn chữ số, ví dụ 1950", en: "should be a year of four digits, such as 1950"}
      - id: gone-before-born
        order: [NgaySinh, TuNgay]
        severity: flag
        message:
          vi: "Ngày mất hoặc chuyển đi trước ngày sinh; hãy xem lại hai ngày"
          en: "Died or left before being born; look at both dates"

  # One record for each household and year. The program does no scoring.
  - id: poverty_reviews
    label: {vi: Rà soát hộ nghèo, en: Poverty reviews}
    confidential: true
    title: PhanLoai
    same: [{fields: [Ho, Nam]}]
    columns: [Nam, PhanLoai, CanCu]
    sort: {field: Nam, desc: true}
    privacy:
      people: [{name: HoTen, number: SoDinhDanh, born: NgaySinh}]
      personal: [CanCu]
      not_personal: [BanSao]
      disclosed: [Nam, PhanLoai, Thon]
    fields:
      - {id: 1, name: Ho, label: {vi: Hộ, en: Household}, type: text, max: 64, filter: true,
         link: {to: households, label: {vi: Thêm kết quả rà soát, en: Add a review's result},
           asks: [Nam, PhanLoai, CanCu]}}
      - {id: 2, name: Nam, label: {vi: Năm rà soát, en: Year of the round}, type: integer, required: true, filter: true,
         sortable: true}
      - {id: 3, name: PhanLoai, label: {vi: Phân loại, en: Class}, type: code, list: PhanLoaiHo, required: true,
         filter: true, policy: review}
      - {id: 4, name: CanCu, label: {vi: Căn cứ, en: Basis}, type: text, max: 200,
         hint: {vi: Số và ngày của quyết định, en: The decision's number and date}}
      # A list's row for which no household was found keeps its person, so that an officer can give it to one.
      - {id: 5, name: HoTen, label: {vi: Họ tên trong danh sách, en: Name in the list}, type: text, person: true,
         kept_by: households}
      - {id: 6, name: NgaySinh, label: {vi: Ngày sinh, en: Date of birth}, type: date, year: NamSinh,
         kept_by: households}
      - {id: 7, name: NamSinh, label: {vi: Năm sinh, en: Year of birth}, type: integer, kept_by: households}
      - {id: 8, name: Thon, label: {vi: "Thôn, tổ dân phố", en: Hamlet}, type: code, list: Thon, kept_by: households}
      - {id: 9, name: SoDinhDanh, label: {vi: Số định danh, en: Identity number}, type: text, max: 32,
         kept_by: households}
      - {id: 20, name: BanSao, label: {vi: Theo danh sách, en: From the list}, type: text, max: 64, kept_by: households}
    sections:
      - label: {vi: Kết quả rà soát, en: Result}
        fields: [Nam, PhanLoai, CanCu]
    checks:
      - id: year
        each: [Nam]
        matches: '20[0-9]{2}'
        severity: refuse
        message: {vi: "cần một năm có bốn chữ số, ví dụ 2026", en: "should be a year of four digits, such as 2026"}

  # A row describes its person as the paying service does. It belongs to a resident by the identity number, or once an
  # officer has confirmed it, and never by a name.
  - id: payments
    label: {vi: Danh sách chi trả, en: Payment list}
    confidential: true
    title: HoTen
    columns: [HoTen, NgaySinh, Thon, Loai, MucHuong, TuNgay, DenNgay]
    sort: {field: HoTen}
    work: {hamlet: Thon}
    privacy:
      people: [{name: HoTen, number: SoDinhDanh, born: NgaySinh}]
      personal: [GioiTinh, MaSo, NhanKhau, KhongPhai, GhiChu, QuyetDinh, LyDoQuyetDinh, CanCuQuyetDinh]
      not_personal: [BanSao, NguoiQuyetDinh]
      disclosed: [GioiTinh, Thon, MaSo, Loai, MucHuong, TuNgay, DenNgay, QuyetDinh, LyDoQuyetDinh, NgayQuyetDinh]
    fields:
      - {id: 1, name: HoTen, label: {vi: Họ và tên, en: Name}, type: text, person: true, required: true,
         sortable: true, search: true, policy: review}
      - {id: 2, name: NgaySinh, label: {vi: Ngày sinh, en: Date of birth}, type: date, year: NamSinh}
      - {id: 3, name: NamSinh, label: {vi: Năm sinh, en: Year of birth}, type: integer,
         hint: {vi: Khi chỉ biết năm, en: If only the year is known}}
      - {id: 4, name: GioiTinh, label: {vi: Giới tính, en: Sex}, type: code, list: GioiTinh}
      - {id: 5, name: SoDinhDanh, label: {vi: Số định danh, en: Identity number}, type: text, max: 32, search: true,
         policy: review, also: [CCCD, Số CCCD, Số căn cước]}
      - {id: 6, name: Thon, label: {vi: "Thôn, tổ dân phố", en: Hamlet}, type: code, list: Thon, filter: true}
      - {id: 7, name: MaSo, label: {vi: Mã số chi trả, en: Payee number}, type: text, max: 64, search: true}
      - {id: 8, name: Loai, label: {vi: Loại chi trả, en: Kind of payment}, type: code, list: LoaiChiTra,
         required: true, filter: true}
      - {id: 9, name: MucHuong, label: {vi: Mức hằng tháng, en: Monthly amount}, type: money}
      - {id: 10, name: TuNgay, label: {vi: Hưởng từ, en: Paid from}, type: date,
         hint: {vi: Một ngày trong tháng đầu tiên được hưởng, en: A day of the first month that is paid for}}
      - {id: 11, name: DenNgay, label: {vi: Hưởng đến, en: Paid until}, type: date, filter: true, policy: review,
         hint: {vi: Một ngày trong tháng cuối cùng được hưởng, en: A day of the last month that is paid for}}
      - {id: 12, name: GhiChu, label: {vi: Ghi chú, en: Note}, type: text, max: 500}
      - {id: 20, name: BanSao, label: {vi: Theo danh sách, en: From the list}, type: text, max: 64, kept_by: households}
      - {id: 21, name: NhanKhau, label: {vi: Đã xác nhận là nhân khẩu, en: Confirmed as the resident}, type: text,
         max: 64, filter: true, policy: review, kept_by: households}
      - {id: 22, name: KhongPhai, label: {vi: Đã xác nhận không phải, en: Confirmed as someone else than}, type: list,
         max: 64, kind: set, kept_by: households}
      # What an officer has decided about the row.
      - {id: 30, name: QuyetDinh, label: {vi: Cán bộ đã ghi, en: Decision}, type: code, list: QuyetDinhTroCap,
         filter: true, policy: review, kept_by: benefits}
      - {id: 31, name: LyDoQuyetDinh, label: {vi: Lý do, en: Reason}, type: text, max: 300, kept_by: benefits}
      - {id: 32, name: NguoiQuyetDinh, label: {vi: Người ghi, en: Noted by}, type: text, kept_by: benefits}
      - {id: 33, name: NgayQuyetDinh, label: {vi: Ngày ghi, en: Noted on}, type: date, kept_by: benefits}
      - {id: 34, name: CanCuQuyetDinh, label: {vi: Tình hình lúc ghi, en: Circumstances then}, type: text,
         policy: review, kept_by: benefits}
      - {id: 35, name: DanhSachDaBiet, label: {vi: Danh sách đã biết lúc dừng, en: List known at the stop}, type: date,
         policy: max, kept_by: benefits}
    sections:
      - label: {vi: Người hưởng, en: Payee}
        fields: [HoTen, NgaySinh, NamSinh, GioiTinh, SoDinhDanh, Thon, MaSo]
      - label: {vi: Chi trả, en: Payment}
        fields: [Loai, MucHuong, TuNgay, DenNgay, GhiChu]

  - id: household_copies
    label: {vi: Các danh sách đã nhập, en: Imported lists}
    confidential: true
    kept_by: households
    title: Nguon
    columns: [Nguon, Loai, NgayDanhSach, SoHo, SoNguoi, NhapLuc]
    sort: {field: NgayDanhSach, desc: true}
    fields:
      - {id: 1, name: Loai, label: {vi: Loại danh sách, en: Kind of list}, type: code, list: LoaiDanhSach,
         required: true, filter: true}
      - {id: 2, name: Nguon, label: {vi: Nguồn, en: Source}, type: text, required: true}
      - {id: 3, name: NgayDanhSach, label: {vi: Ngày của danh sách, en: Date of the list}, type: date, required: true,
         sortable: true}
      - {id: 4, name: NhapLuc, label: {vi: Nhập xong lúc, en: Imported at}, type: datetime}
      - {id: 5, name: NguoiNhap, label: {vi: Người nhập, en: Imported by}, type: text}
      - {id: 6, name: SoHo, label: {vi: Số hộ, en: Households}, type: integer}
      - {id: 7, name: SoNguoi, label: {vi: Số người, en: People}, type: integer}
      - {id: 8, name: SoMoi, label: {vi: Mới, en: New}, type: integer}
      - {id: 9, name: SoThayDoi, label: {vi: Có thay đổi, en: Changed}, type: integer}
      - {id: 10, name: SoKhongCon, label: {vi: Không còn, en: Gone}, type: integer}
      # What the list speaks for. An older list changes nothing there.
      - {id: 11, name: CacThon, label: {vi: Các thôn, en: Hamlets}, type: multiline, max: 8000}
      - {id: 12, name: CacNhom, label: {vi: Các nhóm, en: Groups}, type: list, max: 64}
      - {id: 13, name: CacDongVanChi, label: {vi: Các dòng vẫn chi trả, en: Rows still paid}, type: list, max: 8000,
         kept_by: households}
    sections:
      - label: {vi: Danh sách, en: List}
        fields: [Loai, Nguon, NgayDanhSach, NhapLuc, NguoiNhap, SoHo, SoNguoi, SoMoi, SoThayDoi, SoKhongCon, CacThon,
                 CacNhom]

  # Decisions on the births and deaths that dossiers propose. Package node/office/people/residents writes it.
  - id: life_event_decisions
    label: {vi: "Quyết định về sinh, tử", en: Decisions on births and deaths}
    confidential: true
    kept_by: households
    title: QuyetDinh
    columns: [Luc, QuyetDinh, CanBo]
    sort: {field: Luc, desc: true}
    fields:
      - {id: 1, name: HoSo, label: {vi: Hồ sơ, en: Dossier}, type: text, max: 64}
      - {id: 2, name: QuyetDinh, label: {vi: Quyết định, en: Verdict}, type: text, max: 16, policy: review}
      - {id: 3, name: CanBo, label: {vi: Cán bộ, en: Officer}, type: text}
      - {id: 4, name: Luc, label: {vi: Lúc, en: When}, type: datetime, sortable: true}
      - {id: 5, name: NhanKhau, label: {vi: Nhân khẩu, en: Resident}, type: text, max: 64, policy: review}
      - {id: 6, name: TinhTrangCu, label: {vi: Tình trạng trước đó, en: Her status before}, type: text, max: 16}
      - {id: 7, name: TuNgayCu, label: {vi: Ngày trước đó, en: Its day before}, type: date}
      - {id: 8, name: HoSoCu, label: {vi: Hồ sơ trước đó, en: Her dossier before}, type: text, max: 64}
      - {id: 9, name: HoCuaTre, label: {vi: Hộ của trẻ, en: The child's household}, type: text, max: 64, policy: review}
      - {id: 10, name: ChaMe, label: {vi: Cha hoặc mẹ, en: Parent}, type: text, max: 64}
    sections:
      - label: {vi: Quyết định, en: Decision}
        fields: [HoSo, QuyetDinh, CanBo, Luc, NhanKhau, TinhTrangCu, TuNgayCu, HoSoCu, HoCuaTre, ChaMe]

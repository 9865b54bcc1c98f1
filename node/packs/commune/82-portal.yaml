# What an officer types a second time, into the official system, whose pages we can't
# change: in which order its form asks, and what its words for a status mean here.

collections:
  - id: portal_form
    label: {vi: Thứ tự chép lên Cổng, en: Order of copying to the portal}
    place: settings
    single: true
    title: HeThong
    columns: [HeThong]
    sort: {field: HeThong}
    source: Theo thứ tự các trường của hồ sơ trong hệ thống quốc gia (nguồn thứ cấp); không tìm thấy danh sách chính thức về thứ tự các ô trên Cổng
    confidence: "?"
    # Each line is a field of a dossier, and behind it what the official form calls it.
    defaults:
      - HeThong: Cổng dịch vụ công
        ThuTu:
          - MaTTHC Mã thủ tục
          - ChuHoSo Họ và tên
          - MaDoiTuong Số định danh cá nhân
          - NgaySinh Ngày sinh
          - SoDienThoai Số điện thoại
          - Email Thư điện tử
          - DiaChi Địa chỉ
          - NoiDungKhai
          - NgayTiepNhan Ngày tiếp nhận
          - NgayHenTra Ngày hẹn trả
          - Phi Lệ phí
    fields:
      - {id: 1, name: HeThong, label: {vi: Hệ thống, en: System}, type: text, max: 100, required: true, sortable: true}
      - {id: 2, name: ThuTu, label: {vi: Thứ tự các ô, en: Order of its fields}, type: list, max: 200,
         hint: {vi: "Mỗi dòng: tên trường, rồi tên ô trên hệ thống đó", en: "A line each: the field, then what that system calls it"}}
    sections:
      - label: {vi: Thứ tự chép, en: Order of copying}
        fields: [HeThong, ThuTu]

  # Stored words still apply to the portal's lists. New answers go to import_words.
  - id: portal_words
    label: {vi: Tên trạng thái trên Cổng, en: The portal's words for a status}
    place: settings
    title: Chu
    same: [{fields: [Chu]}]
    columns: [Chu, TrangThai]
    sort: {field: Chu}
    confidence: "?"
    fields:
      - {id: 1, name: Chu, label: {vi: Chữ trên Cổng, en: The portal's word}, type: text, max: 100, required: true, sortable: true, search: true}
      - {id: 2, name: TrangThai, label: {vi: Trạng thái ở đây, en: Status here}, type: code, list: TrangThaiHoSo, required: true, filter: true, sortable: true}
    sections:
      - label: {vi: Chữ trạng thái, en: Word for a status}
        fields: [Chu, TrangThai]

  # Whose rows of the portal's lists are this commune's, as an officer has answered.
  - id: portal_sources
    label: {vi: Đơn vị trong danh sách của Cổng, en: Agencies in the portal's lists}
    place: settings
    kept_by: portal
    title: DonVi
    columns: [DonVi, CuaXa]
    sort: {field: DonVi}
    fields:
      - {id: 1, name: DonVi, label: {vi: Đơn vị, en: Agency}, type: text, max: 100, sortable: true, policy: lww}
      - {id: 2, name: CuaXa, label: {vi: Là xã mình, en: It is this commune}, type: bool, policy: lww}
    sections:
      - {label: {vi: Đơn vị, en: Agency}, fields: [DonVi, CuaXa]}

  # The official systems whose lists the office imports. Of two reaches noted apart, the wider one counts.
  - id: portal_systems
    label: {vi: Nguồn danh sách, en: Sources of lists}
    place: settings
    kept_by: portal
    title: Ten
    columns: [Ten, DenLuc, DaNgung]
    sort: {field: Ten}
    fields:
      - {id: 1, name: Ma, label: {vi: Mã, en: Code}, type: text, max: 64, policy: lww}
      - {id: 2, name: Ten, label: {vi: Tên nguồn, en: Name}, type: text, max: 60, sortable: true, policy: lww}
      - {id: 3, name: DenLuc, label: {vi: Có số liệu đến, en: Reaches to}, type: datetime, policy: max}
      - {id: 4, name: DaNgung, label: {vi: Không dùng nữa, en: No longer used}, type: bool, policy: min}
      - {id: 5, name: Kenh, label: {vi: Kênh nộp thường dùng, en: Usual channel}, type: code, list: KenhThucHien,
         policy: lww}
      - {id: 6, name: TuLuc, label: {vi: Có số liệu từ, en: Reaches from}, type: datetime, policy: max}
    sections:
      - {label: {vi: Nguồn, en: Source}, fields: [Ma, Ten, TuLuc, DenLuc, DaNgung, Kenh]}

  # How the lists with one row of headings are read. A record's key is a digest of those headings.
  - id: portal_layouts
    label: {vi: Cách đọc danh sách, en: Layouts of lists}
    place: settings
    kept_by: portal
    title: Ma
    columns: [Ma, Nguon]
    sort: {field: Ma}
    fields:
      - {id: 1, name: Ma, label: {vi: Mã, en: Code}, type: text, max: 64, sortable: true, policy: lww}
      - {id: 2, name: Nguon, label: {vi: Nguồn, en: Source}, type: text, max: 64, policy: lww}
      - {id: 3, name: CacCot, label: {vi: Các cột đã chọn, en: Chosen columns}, type: list, max: 100, policy: lww}
      - {id: 4, name: ThuTuNgay, label: {vi: Thứ tự ngày tháng, en: Order of dates}, type: text, max: 8, policy: lww}
      - {id: 5, name: Trang, label: {vi: Trang tính, en: Sheet}, type: text, max: 200, policy: lww}
      - {id: 6, name: DongTieuDe, label: {vi: Dòng tiêu đề, en: Row of headings}, type: integer, policy: lww}
    sections:
      - {label: {vi: Cách đọc, en: Layout}, fields: [Ma, Nguon, CacCot, ThuTuNgay, Trang, DongTieuDe]}

  # The latest event in the lists that each machine has imported, by which an older list is recognised.
  - id: portal_lists
    label: {vi: Danh sách đã nhập từ Cổng, en: Lists imported from the portal}
    place: settings
    kept_by: portal
    title: May
    columns: [May, DenLuc]
    sort: {field: May}
    fields:
      - {id: 1, name: May, label: {vi: Máy, en: Machine}, type: text, max: 100, sortable: true, policy: lww}
      - {id: 2, name: DenLuc, label: {vi: Có số liệu đến, en: Latest event}, type: datetime, policy: lww}
    sections:
      - {label: {vi: Danh sách, en: List}, fields: [May, DenLuc]}

  # The commune's rows in those lists that weren't imported. A record's key is its code.
  - id: portal_left_out
    label: {vi: Dòng của Cổng chưa nhập được, en: Rows of the portal that were left out}
    place: settings
    kept_by: portal
    title: Ma
    columns: [Ma, TuNgay, DenNgay, DaXong]
    sort: {field: Ma}
    fields:
      - {id: 1, name: Ma, label: {vi: Mã trên Cổng, en: Official code}, type: text, max: 100, sortable: true,
         policy: lww}
      - {id: 2, name: TuNgay, label: {vi: Từ ngày, en: From}, type: date, policy: lww}
      - {id: 3, name: DenNgay, label: {vi: Đến ngày, en: Until}, type: date, policy: lww}
      - {id: 4, name: CoHoSo, label: {vi: Xã đã có hồ sơ, en: Its dossier was here}, type: bool, policy: lww}
      - {id: 5, name: DaXong, label: {vi: Đã xử lý, en: Settled}, type: bool, policy: lww}
      - {id: 6, name: BoQua, label: {vi: Đã chọn bỏ qua, en: Skipped on purpose}, type: text, max: 64, policy: lww}
    sections:
      - {label: {vi: Dòng, en: Row}, fields: [Ma, TuNgay, DenNgay, CoHoSo, DaXong, BoQua]}

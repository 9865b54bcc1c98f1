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

  # Beside these, the labels of our own statuses are understood.
  - id: portal_words
    label: {vi: Tên trạng thái trên Cổng, en: The portal's words for a status}
    place: settings
    title: Chu
    same: [{fields: [Chu]}]
    columns: [Chu, TrangThai]
    sort: {field: Chu}
    confidence: "?"
    defaults:
      - {Chu: Chờ tiếp nhận, TrangThai: "1"}
      - {Chu: Đã tiếp nhận, TrangThai: "2"}
      - {Chu: Từ chối tiếp nhận, TrangThai: "3"}
      - {Chu: Đang giải quyết, TrangThai: "4"}
      - {Chu: Chờ bổ sung, TrangThai: "5"}
      - {Chu: Yêu cầu bổ sung, TrangThai: "5"}
      - {Chu: Rút hồ sơ, TrangThai: "7"}
      - {Chu: Đã giải quyết, TrangThai: "9"}
      - {Chu: Đã có kết quả, TrangThai: "9"}
      - {Chu: Đã trả, TrangThai: "10"}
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

  # How far the lists reach that each machine has imported.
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

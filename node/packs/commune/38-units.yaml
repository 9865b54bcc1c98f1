# Hamlets and departments. Their records, like those of officers, are the items of code lists.

code_lists:
  Thon: {label: {vi: "Thôn, tổ dân phố", en: Hamlets}, open: true, records: hamlets}
  BoPhan: {label: {vi: Bộ phận, en: Departments}, open: true, records: departments}
  CanBo: {label: {vi: Cán bộ, en: Officers}, open: true, records: officers, ends: NgayThoi}

collections:
  - id: hamlets
    label: {vi: "Thôn, tổ dân phố", en: Hamlets}
    title: Ten
    unique_title: true
    code: Ma
    columns: [Ten, TruongThon, SoDienThoai, SoHo, SoKhau, PhuTrach]
    sort: {field: Ten}
    assigned: PhuTrach
    asks: [Ten, TruongThon, SoDienThoai, SoHo, SoKhau, PhuTrach]
    database: [Ten, Ma, SoHo, SoKhau]
    privacy: {people: [{name: TruongThon, phone: SoDienThoai}], not_personal: [Ten], disclosed: [Ten], reusable: true}
    fields:
      - {id: 1, name: Ten, label: {vi: Tên, en: Name}, type: text, max: 64, required: true, sortable: true, search: true, policy: review}
      - {id: 2, name: Ma, label: {vi: Tên ban đầu, en: Original name}, type: text, max: 64, search: true,
         hint: {vi: "Được giữ lại khi đổi tên, để tra cứu các việc cũ", en: "Kept at a renaming, so that older records still belong here"}}
      - {id: 3, name: TruongThon, label: {vi: "Trưởng thôn, tổ trưởng", en: Head}, type: text, person: true, sortable: true, search: true}
      - {id: 4, name: SoDienThoai, label: {vi: Số điện thoại, en: Telephone}, type: text, max: 32, search: true}
      - {id: 5, name: SoHo, label: {vi: Số hộ, en: Households}, type: integer, sortable: true}
      - {id: 6, name: SoKhau, label: {vi: Số nhân khẩu, en: Inhabitants}, type: integer, sortable: true}
      - {id: 7, name: PhuTrach, label: {vi: Cán bộ phụ trách, en: Officer in charge}, type: code, list: CanBo, filter: true, sortable: true}
    sections:
      - label: {vi: "Thôn, tổ dân phố", en: Hamlet}
        fields: [Ten, TruongThon, SoDienThoai, SoHo, SoKhau, PhuTrach, Ma]

  - id: departments
    label: {vi: Bộ phận, en: Departments}
    place: settings
    title: Ten
    unique_title: true
    code: Ma
    columns: [Ten, Thuoc, Truong, ThanhVien]
    sort: {field: Ten}
    assigned: Truong
    asks: [Ten, Thuoc, Truong, ThanhVien]
    work: {department: Thuoc, with: ThanhVien}
    fields:
      - {id: 1, name: Ten, label: {vi: Tên, en: Name}, type: text, max: 64, required: true, sortable: true, search: true, policy: review}
      - {id: 2, name: Ma, label: {vi: Tên ban đầu, en: Original name}, type: text, max: 64, search: true,
         hint: {vi: "Được giữ lại khi đổi tên, để tra cứu các việc cũ", en: "Kept at a renaming, so that older records still belong here"}}
      - {id: 3, name: Thuoc, label: {vi: Trực thuộc, en: Part of}, type: code, list: BoPhan, filter: true, sortable: true}
      - {id: 4, name: Truong, label: {vi: Trưởng bộ phận, en: Head}, type: code, list: CanBo, filter: true, sortable: true}
      - {id: 5, name: ThanhVien, label: {vi: Cán bộ, en: Members}, type: list, list: CanBo, max: 64, kind: set}
    sections:
      - label: {vi: Bộ phận, en: Department}
        fields: [Ten, Thuoc, Truong, ThanhVien, Ma]

  # Package node/office/mergers writes it. Hamlets are named by their codes.
  - id: hamlet_changes
    label: {vi: "Đổi tên, sáp nhập thôn", en: Changes to hamlets}
    place: settings
    kept_by: mergers
    title: Vao
    columns: [TuNgay, SapNhap, Vao, TenMoi, DaRut]
    sort: {field: TuNgay}
    database: [TuNgay, SapNhap, Vao, TenMoi, DaRut]
    fields:
      - {id: 1, name: TuNgay, label: {vi: Từ ngày, en: From}, type: date, sortable: true}
      - {id: 2, name: SapNhap, label: {vi: Thôn được sáp nhập, en: Merged hamlets}, type: list, max: 64}
      - {id: 3, name: Vao, label: {vi: Thôn tiếp tục, en: Continuing hamlet}, type: text, max: 64}
      - {id: 4, name: TenMoi, label: {vi: Tên mới, en: New name}, type: text, max: 64}
      - {id: 5, name: TenCu, label: {vi: Tên lúc ghi, en: Name when it was saved}, type: text, max: 64}
      - {id: 6, name: CanCu, label: {vi: Căn cứ, en: Basis}, type: text, max: 200}
      - {id: 7, name: DaRut, label: {vi: Đã thu hồi, en: Withdrawn}, type: bool, policy: lww}
    sections:
      - label: {vi: Thay đổi, en: Change}
        fields: [TuNgay, SapNhap, Vao, TenMoi, TenCu, CanCu, DaRut]

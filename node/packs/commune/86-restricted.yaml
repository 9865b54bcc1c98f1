# Which machines may read restricted records, and the keys that are encrypted to them. Each record holds one signed list
# or one grant, in base64; node/privacy/restricted/DESIGN.md has their formats.

collections:
  - id: restricted_access
    label: {vi: Quyền đọc hồ sơ hạn chế, en: Access to restricted records}
    place: settings
    kept_by: restricted
    title: Khoa
    columns: [Khoa]
    sort: {field: Khoa}
    fields:
      - {id: 1, name: DanhSach, label: {vi: Danh sách máy đã ký, en: Signed list of machines}, type: text, max: 2000}
      - {id: 2, name: Khoa, label: {vi: Khóa đã mã hóa, en: Encrypted key}, type: text, max: 200, sortable: true}
    sections:
      - label: {vi: Quyền đọc, en: Access}
        fields: [DanhSach, Khoa]

  - id: province_restricted_access
    label: {vi: Quyền đọc hồ sơ hạn chế do tỉnh cấp, en: Access to restricted records from the province}
    place: settings
    kept_by: restricted
    from: province
    title: Khoa
    columns: [Khoa]
    sort: {field: Khoa}
    fields:
      - {id: 1, name: DanhSach, label: {vi: Danh sách máy đã ký, en: Signed list of machines}, type: text, max: 2000}
      - {id: 2, name: Khoa, label: {vi: Khóa đã mã hóa, en: Encrypted key}, type: text, max: 200, sortable: true}
    sections:
      - label: {vi: Quyền đọc, en: Access}
        fields: [DanhSach, Khoa]

  # Who reads restricted records at a province (package readers). Only records in the province's own scope count.
  - id: restricted_readers
    label: {vi: Người đọc hồ sơ hạn chế ở tỉnh, en: Readers of restricted records at the province}
    place: settings
    kept_by: readers
    title: NguoiDat
    columns: [NguoiDat]
    sort: {field: NguoiDat}
    fields:
      - {id: 1, name: NguoiDat, label: {vi: Người đặt, en: Set by}, type: text, max: 200, person: true, sortable: true}
      - {id: 2, name: CanBo, label: {vi: Cán bộ, en: Officers}, type: list, kind: set}
    sections:
      - label: {vi: Người đọc, en: Readers}
        fields: [NguoiDat, CanBo]

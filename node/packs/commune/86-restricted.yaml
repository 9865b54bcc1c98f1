# Which machines may read restricted records, and the keys that are encrypted to them. Each record holds one signed list
# or one grant, in base64; node/internal/personal/restricted/DESIGN.md has their formats.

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

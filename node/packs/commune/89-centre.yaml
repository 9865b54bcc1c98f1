# All that a province sends to the centre (node/server/centre/DESIGN.md). No office has such records.

collections:
  - id: province_sums
    label: {vi: Số liệu tỉnh gửi, en: Sums sent by provinces}
    place: settings
    kept_by: centre
    title: Ngay
    columns: [Ngay]
    sort: {field: Ngay}
    fields:
      - {id: 1, name: Ngay, label: {vi: Ngày, en: Day}, type: text, max: 10, sortable: true}
      - {id: 2, name: So, label: {vi: Số liệu, en: Sums}, type: list, max: 8000}
    sections:
      - {label: {vi: Số liệu, en: Sums}, fields: [Ngay, So]}

  - id: province_covers
    label: {vi: Phạm vi số liệu của tỉnh, en: What provinces' sums cover}
    place: settings
    kept_by: centre
    title: Tinh
    columns: [Tinh]
    sort: {field: Tinh}
    fields:
      - {id: 1, name: Tinh, label: {vi: Tỉnh, en: Province}, type: text, sortable: true}
      - {id: 2, name: NoiDung, label: {vi: Nội dung, en: Content}, type: multiline}
      - {id: 3, name: CacChiSo, label: {vi: Các chỉ số được gửi, en: Counts that are sent}, type: text, max: 8000}
    sections:
      - {label: {vi: Phạm vi, en: Cover}, fields: [Tinh, NoiDung, CacChiSo]}

  - id: province_records
    label: {vi: Hồ sơ tỉnh gửi, en: Records sent by provinces}
    kept_by: centre
    title: Xa
    columns: [Tinh, Xa, Loai, NoiDung, GuiLuc]
    sort: {field: GuiLuc, desc: true}
    fields:
      - {id: 1, name: Tinh, label: {vi: Tỉnh, en: Province}, type: text, filter: true, sortable: true, search: true}
      - {id: 2, name: Xa, label: {vi: Xã, en: Commune}, type: text, sortable: true, search: true}
      - {id: 3, name: Loai, label: {vi: Sổ, en: Register}, type: text, filter: true, sortable: true}
      - {id: 4, name: NoiDung, label: {vi: Nội dung, en: Content}, type: multiline, max: 8000, search: true}
      - {id: 5, name: GuiLuc, label: {vi: Gửi lúc, en: Sent}, type: datetime, filter: true, sortable: true}
      - {id: 6, name: Goc, label: {vi: Mã tại tỉnh, en: Id at the province}, type: text}
    sections:
      - {label: {vi: Hồ sơ, en: Record}, fields: [Tinh, Xa, Loai, NoiDung, GuiLuc, Goc]}

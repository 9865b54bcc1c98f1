# Items of code lists that the office adds, by hand or by import. They extend the
# open lists only: those of which the pack has no official text.

code_lists:
  DanhSachMo:
    label: {vi: Danh mục có thể bổ sung, en: Open code lists}
    fill: open_lists

collections:
  - id: code_items
    label: {vi: Danh mục dùng chung, en: Code lists}
    place: settings
    title: TenVI
    same: [{fields: [Ma, DanhSach, TuNgay]}]
    code: Ma
    # An import sets it to list/code, so that importing a newer list changes items
    # instead of doubling them.
    key: Khoa
    columns: [DanhSach, Ma, TenVI, TenEN, TuNgay, DenNgay]
    sort: {field: Ma}

    # What a code means is settled by a person; the rest is easily mended.
    fields:
      - {id: 1, name: DanhSach, label: {vi: Danh mục, en: Code list}, type: code, list: DanhSachMo, required: true, filter: true, sortable: true, policy: review}
      - {id: 2, name: Ma, label: {vi: Mã, en: Code}, type: text, max: 64, required: true, sortable: true, search: true, policy: review}
      - {id: 3, name: TenVI, label: {vi: Tên tiếng Việt, en: Vietnamese name}, type: text, max: 300, required: true, sortable: true, search: true, policy: review}
      - {id: 4, name: TenEN, label: {vi: Tên tiếng Anh, en: English name}, type: text, max: 300, sortable: true, search: true, policy: lww}
      - {id: 5, name: TuNgay, label: {vi: Dùng từ ngày, en: In use from}, type: date, filter: true, sortable: true, policy: review}
      - {id: 6, name: DenNgay, label: {vi: Dùng đến ngày, en: In use until}, type: date, filter: true, sortable: true, policy: review}
      - {id: 7, name: CanCu, label: {vi: Văn bản gốc, en: Official text}, type: text, max: 300, search: true, policy: lww,
         hint: {vi: "Số, ngày và cơ quan ban hành", en: "Its number, date and issuer"}}
      - {id: 8, name: Khoa, label: {vi: Khóa nhập, en: Import key}, type: text, max: 140, policy: lww,
         hint: {vi: "Được điền khi nhập từ tệp; để trống khi nhập tay", en: "Set by an import; leave empty when typing"}}

    sections:
      - label: {vi: Nội dung, en: Item}
        fields: [DanhSach, Ma, TenVI, TenEN, TuNgay, DenNgay, CanCu, Khoa]

    checks:
      - id: ends-before-it-begins
        order: [TuNgay, DenNgay]
        severity: flag
        message: {vi: "Ngày hết dùng trước ngày bắt đầu; hãy xem lại hai ngày", en: "Ends before it begins; look at both dates"}

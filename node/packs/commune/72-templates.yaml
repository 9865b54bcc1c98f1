# An office's own Word templates, and their files in pieces. Package node/office/documents/templates writes them.

collections:
  - id: word_templates
    label: {vi: Mẫu văn bản, en: Word templates}
    place: settings
    kept_by: templates
    title: Ten
    columns: [Ten, So]
    sort: {field: Ten}
    fields:
      - {id: 1, name: Ma, label: {vi: Mã, en: Code}, type: text}
      - {id: 2, name: Ten, label: {vi: Tên mẫu, en: Name}, type: text, max: 100, sortable: true}
      - {id: 3, name: So, label: {vi: Dùng cho sổ, en: Register}, type: text}
      - {id: 4, name: ThayCho, label: {vi: Thay cho mẫu có sẵn, en: Replaces the stock template}, type: text}
      - {id: 5, name: Tep, label: {vi: Mã của tệp, en: The file's digest}, type: text}
      - {id: 6, name: NguoiLuu, label: {vi: Người lưu, en: Saved by}, type: text}
      - {id: 7, name: LuuLuc, label: {vi: Lưu lúc, en: Saved at}, type: datetime}
      - {id: 8, name: DaXoa, label: {vi: Đã xóa, en: Removed}, type: bool}
    sections:
      - {label: {vi: Mẫu, en: Template}, fields: [Ma, Ten, So, ThayCho, Tep, NguoiLuu, LuuLuc, DaXoa]}

  - id: word_template_files
    label: {vi: Tệp của mẫu văn bản, en: Files of Word templates}
    place: settings
    kept_by: templates
    title: Ma
    columns: [Ma]
    sort: {field: Ma}
    fields:
      - {id: 1, name: Ma, label: {vi: Mã, en: Code}, type: text, sortable: true}
      - {id: 2, name: Phan, label: {vi: Một phần của tệp, en: A part of the file}, type: list, max: 8000}
    sections:
      - {label: {vi: Tệp, en: File}, fields: [Ma, Phan]}

# The registers that a province defines. Package node/office/registers/definitions alone writes these collections.
# NoiDung is a definition as compressed JSON in Base64, cut into pieces.

collections:
  # In the province's own scope: one record for each version, and one with version 0 for the draft.
  - id: register_versions
    label: {vi: Các bản của sổ do tỉnh tạo, en: Versions of the province's registers}
    place: settings
    kept_by: definitions
    from: province
    title: So
    columns: [So, Ban]
    sort: {field: So}
    fields:
      - {id: 1, name: So, label: {vi: Sổ, en: Register}, type: text, max: 48, required: true, sortable: true}
      - {id: 2, name: Ban, label: {vi: Bản, en: Version}, type: integer}
      - {id: 3, name: NoiDung, label: {vi: Nội dung, en: Content}, type: list, max: 8000}
      - {id: 4, name: Ten, label: {vi: Tên sổ, en: Name}, type: text, max: 200}
    sections:
      - label: {vi: Sổ, en: Register}
        fields: [So, Ban, NoiDung, Ten]

  # In a commune's scope: one record for each version that it was sent.
  - id: province_registers
    label: {vi: Sổ do tỉnh gửi, en: Registers from the province}
    place: settings
    kept_by: definitions
    from: province
    title: So
    columns: [So, Ban]
    sort: {field: So}
    fields:
      - {id: 1, name: So, label: {vi: Sổ, en: Register}, type: text, max: 48, required: true, sortable: true}
      - {id: 2, name: Ban, label: {vi: Bản, en: Version}, type: integer}
      - {id: 3, name: NoiDung, label: {vi: Nội dung, en: Content}, type: list, max: 8000}
      - {id: 4, name: Ten, label: {vi: Tên sổ, en: Name}, type: text, max: 200}
    sections:
      - label: {vi: Sổ, en: Register}
        fields: [So, Ban, NoiDung, Ten]

  # What each machine of an office says of each register.
  - id: register_reports
    label: {vi: Máy đang dùng bản nào của sổ, en: Versions of registers in use}
    place: settings
    kept_by: definitions
    title: So
    columns: [So, May, Ban]
    sort: {field: So}
    fields:
      - {id: 1, name: So, label: {vi: Sổ, en: Register}, type: text, max: 48, required: true, sortable: true}
      - {id: 2, name: May, label: {vi: Máy, en: Machine}, type: text, max: 64}
      - {id: 3, name: Ban, label: {vi: Bản đang dùng, en: Version in use}, type: integer}
      - {id: 4, name: BanLoi, label: {vi: Bản không dùng được, en: Version that can't be used}, type: integer}
      - {id: 5, name: LyDo, label: {vi: Lý do, en: Reason}, type: text, max: 500}
      - {id: 6, name: QuaCu, label: {vi: Chương trình quá cũ, en: The program is too old}, type: bool}
    sections:
      - label: {vi: Sổ, en: Register}
        fields: [So, May, Ban, BanLoi, LyDo, QuaCu]

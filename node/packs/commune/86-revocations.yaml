# Revocations that a restored province has forgotten, handed back by an office. Each record holds the province's own
# signed checkpoints, in base64.

collections:
  - id: revocations
    label: {vi: Lệnh cắt máy gửi lại tỉnh, en: Revocations handed back}
    place: settings
    kept_by: revocations
    title: May
    columns: [May]
    sort: {field: May}
    fields:
      - {id: 1, name: May, label: {vi: Mã máy, en: Machine}, type: text, max: 64, required: true, sortable: true}
      - {id: 2, name: LenhCat, label: {vi: Lệnh cắt đã ký, en: Signed revocation}, type: text, max: 8000}
    sections:
      - label: {vi: Lệnh cắt máy, en: Revocation}
        fields: [May, LenhCat]

# The certificates of the authorities that an office trusts to confirm who signed a PDF file. Package
# node/office/documents/signatures writes them.

collections:
  - id: trusted_certificates
    label: {vi: Chứng thư số tin cậy, en: Trusted certificates}
    place: settings
    kept_by: signatures
    title: Ten
    columns: [Ten, Ma]
    sort: {field: Ten}
    fields:
      - {id: 1, name: Ma, label: {vi: Dấu vân tay, en: Fingerprint}, type: text}
      - {id: 2, name: Ten, label: {vi: Tên, en: Name}, type: text, max: 300, sortable: true}
      - {id: 3, name: ChungThu, label: {vi: Chứng thư số, en: Certificate}, type: text, max: 8000}
      - {id: 4, name: DaXoa, label: {vi: Đã xóa, en: Removed}, type: bool}
    sections:
      - {label: {vi: Chứng thư số, en: Certificate}, fields: [Ma, Ten, ChungThu, DaXoa]}

# Whether the province hands dossiers to an authority. Package node/office/dossiers/submit alone writes it, and
# the dossiers' own fields say how far each has got.

collections:
  # One record for each commune. It holds no address and no password.
  - id: submission_offer
    label: {vi: Liên thông, en: Submissions}
    place: settings
    kept_by: submissions
    from: province
    title: BoChuyen
    columns: [BoChuyen]
    sort: {field: BoChuyen}
    fields:
      - {id: 1, name: BoChuyen, label: {vi: Kiểu kết nối, en: Adapter}, type: text, max: 64, sortable: true}
    sections:
      - label: {vi: Liên thông, en: Submissions}
        fields: [BoChuyen]

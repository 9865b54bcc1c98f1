# What a province's server writes after it has gone back in time. Package node/server/province/restore explains it.

collections:
  - id: restore_probes
    label: {vi: Dấu khôi phục của máy chủ tỉnh, en: Restores of the province's server}
    place: settings
    kept_by: handback
    from: province
    title: Ma
    columns: [Ma]
    sort: {field: Ma}
    fields:
      - {id: 1, name: Ma, label: {vi: Mã lần khôi phục, en: Restore}, type: text, max: 32, sortable: true, policy: lww}
    sections:
      - {label: {vi: Khôi phục, en: Restore}, fields: [Ma]}

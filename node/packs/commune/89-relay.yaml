# What a province does with the centre's directives, report requests and rules (node/server/centre/relay).

collections:
  # In the province's own scope, so neither an office nor the centre gets them.
  - id: relay_decisions
    label: {vi: Xử lý văn bản của trung ương, en: Decisions on the centre's messages}
    place: settings
    kept_by: relay
    from: province
    title: Ma
    columns: [Ma]
    sort: {field: Ma}
    fields:
      - {id: 1, name: Ma, label: {vi: Mã, en: Code}, type: text, sortable: true}
      - {id: 2, name: Ban, label: {vi: Bản, en: Edition}, type: text, policy: lww}
      - {id: 3, name: KhongChuyen, label: {vi: Không chuyển, en: Declined}, type: bool, policy: lww}
      - {id: 4, name: NguoiQuyet, label: {vi: Người quyết định, en: Decided by}, type: text, policy: lww}
    sections:
      - {label: {vi: Quyết định, en: Decision}, fields: [Ma, Ban, KhongChuyen, NguoiQuyet]}

  # Written by the province's uplink, and read by the centre. NoiDung is JSON.
  - id: relay_statuses
    label: {vi: Tình hình chuyển xuống xã, en: What provinces have passed on}
    place: settings
    kept_by: relay
    title: Ma
    columns: [Ma]
    sort: {field: Ma}
    fields:
      - {id: 1, name: Ma, label: {vi: Mã, en: Code}, type: text, sortable: true}
      - {id: 2, name: NoiDung, label: {vi: Nội dung, en: Content}, type: text, policy: lww}
    sections:
      - {label: {vi: Tình hình, en: Status}, fields: [Ma, NoiDung]}

# Whether the province required this office's machines to be protected, as releases before 1.4.0 stored it. Nothing
# writes or reads it now, because every real machine is led to protection.

collections:
  - id: protection_policy
    label: {vi: Yêu cầu bảo vệ dữ liệu, en: Requirement to protect the data}
    place: settings
    kept_by: protection
    from: province
    title: NguoiGui
    columns: [BatBuoc, NguoiGui]
    sort: {field: NguoiGui}
    fields:
      - {id: 1, name: BatBuoc, label: {vi: Bắt buộc, en: Required}, type: bool, policy: lww}
      - {id: 2, name: NguoiGui, label: {vi: Người gửi, en: Sent by}, type: text, max: 100, sortable: true, policy: lww}
    sections:
      - label: {vi: Yêu cầu, en: Requirement}
        fields: [BatBuoc, NguoiGui]

# The passwords that an office's machines share (package passwords). Any machine can write a record, so a credential
# counts only by its signature.

collections:
  - id: credentials
    label: {vi: Mật khẩu chung của cán bộ, en: Officers' shared passwords}
    place: settings
    kept_by: passwords
    title: DaKy
    columns: [DaKy]
    sort: {field: DaKy}
    fields:
      - {id: 1, name: DaKy, label: {vi: Khóa công khai đã ký, en: Signed public keys}, type: text, max: 1000, sortable: true}
    sections:
      - label: {vi: Mật khẩu chung, en: Shared password}
        fields: [DaKy]

  - id: credentials_taken
    label: {vi: Mật khẩu chung mà mỗi máy đã nhận, en: Shared passwords that each machine has taken}
    place: settings
    kept_by: passwords
    title: May
    columns: [May]
    sort: {field: May}
    fields:
      - {id: 1, name: May, label: {vi: Máy, en: Machine}, type: text, max: 100, sortable: true}
      - {id: 2, name: DaNhan, label: {vi: Đã nhận, en: Taken}, type: text, max: 2000}
    sections:
      - label: {vi: Máy, en: Machine}
        fields: [May, DaNhan]

  # Each protected machine's own word, for the checklist and for warnings (package keyholders).
  - id: key_holders
    label: {vi: Cán bộ mở được từng máy, en: Who unlocks each machine}
    place: settings
    kept_by: keyholders
    title: May
    columns: [May]
    sort: {field: May}
    fields:
      - {id: 1, name: May, label: {vi: Máy, en: Machine}, type: text, max: 100, sortable: true, policy: lww}
      - {id: 2, name: MoKhoa, label: {vi: Mở được máy, en: Can unlock it}, type: text, max: 2000, policy: lww}
      - {id: 3, name: QuanTri, label: {vi: Người quản trị, en: Administrators}, type: text, max: 2000, policy: lww}
      - {id: 4, name: MatKhauChung, label: {vi: Mật khẩu chung, en: Shared passwords}, type: bool, policy: lww}
    sections:
      - label: {vi: Máy, en: Machine}
        fields: [May, MoKhoa, QuanTri, MatKhauChung]
